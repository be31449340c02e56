import { expect, it } from 'vitest';
import { partial } from '../testdata/made-up.ts';
import { DecisionRecorder } from './decisions.ts';

it('leaves out only what the limits on capacity decide at the start', () => {
  const recorder = new DecisionRecorder();
  for (const nowMs of [0, 1])
    for (const by of ['capacity', 'throttle'] as const)
      recorder.onDecision(partial({ by, subject: '', chose: '', why: '', rejected: [] }), nowMs);
  expect(recorder.list.entries.map(({ by, atMs }) => `${by} ${atMs}`)).toEqual([
    'throttle 0',
    'capacity 1',
    'throttle 1',
  ]);
});
