import { afterEach, expect, it, vi } from 'vitest';
import { createBatchProgress } from './progress.ts';

afterEach(() => vi.restoreAllMocks());

it('writes how far a long trial is after ten seconds of silence, then ever more rarely', () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const progress = createBatchProgress('large', false);
  progress.onStart(1);
  for (let second = 1; second <= 45; second++) {
    now.mockReturnValue(1_000 * second);
    progress.onProgress?.({
      variant: 'ring',
      seed: 1,
      activity: 'playing the traffic',
      share: second / 50,
    });
  }
  progress.onTrial({ variant: 'ring', seed: 1, requests: 9, violated: [], file: '', fingerprint: '' }, 1);
  progress.onStart(3);
  expect(write.mock.calls.flat()).toEqual([
    'large: 1 trial\n',
    'large: 0/1 playing the traffic, 20 %: ring seed 1\n',
    'large: 0/1 playing the traffic, 80 %: ring seed 1\n',
    'large: 1/1 ring seed 1, 9 requests\n',
  ]);
});
