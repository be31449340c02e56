import { expect, it } from 'vitest';
import { conditionWith, partial, periodOf } from '../testdata/made-up.ts';
import { EpisodeRecorder } from './episodes.ts';

it('gives each episode its times, and its fill until former owners have deleted their copies', () => {
  const recorder = new EpisodeRecorder(partial({ fullest: { fill: 0.5 } }), 1_000);
  const pass = (fromMs: number, toMs: number, fill: number, changes = {}) =>
    recorder.onPeriod(periodOf(fromMs, toMs), conditionWith({ fullest: { disk: 'a', fill }, ...changes }));
  recorder.onFaults(100);
  recorder.onFaults(100);
  pass(100, 200, 0.8, { isRecovering: true, isUnderFault: true });
  pass(200, 300, 0.7, { isUnderFault: true });
  pass(62_300, 62_301, 0.6);
  pass(62_301, 70_000, 0.9);
  recorder.onFaults(70_000);
  expect(recorder.all).toMatchObject([
    {
      sinceMs: 100,
      recoveredMs: 200,
      untilMs: 300,
      fill: { peak: 0.8, after: 0.6 },
    },
    {
      sinceMs: 70_000,
      before: expect.objectContaining({ fullest: { disk: 'a', fill: 0.9 } }),
      recoveredMs: 70_000,
      untilMs: 70_000,
      fill: { peak: 0.5, after: 0.5 },
    },
  ]);
});
