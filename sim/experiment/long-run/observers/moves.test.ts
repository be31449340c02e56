import { expect, it } from 'vitest';
import { HOUR_MS } from '../../../base/units.ts';
import type { ModelTransfer } from '../model/model-transfers.ts';
import { partial } from '../testdata/made-up.ts';
import { type MoveReason, MoveRecorder } from './moves.ts';

/** A run of 8 hours in which replicas of 100 bytes begin to move at these hours, and take a minute each. */
function recorded(reason: MoveReason, hours: number[]) {
  const recorder = new MoveRecorder(
    { planned: () => [], windows: () => [] },
    partial({ moves: new Map() }),
    8 * HOUR_MS,
  );
  for (const [partition, hour] of hours.entries()) {
    const copy = partial<ModelTransfer>({
      order: { cause: 'heat', partition, sources: ['a'] },
      to: { disk: { id: 'b' } },
      sources: [],
      sizeBytes: 100,
    });
    recorder.begin(copy, reason, hour * HOUR_MS);
    recorder.carry({ ...copy, leftBytes: 40 }, 60, hour * HOUR_MS + 30_000);
    recorder.carry({ ...copy, leftBytes: 0 }, 40, hour * HOUR_MS + 60_000);
  }
  return recorder;
}

it('lists a move', () => {
  const { list } = recorded('fault', [1]);
  const endMs = HOUR_MS + 60_000;
  expect(list.entries).toMatchObject([{ from: 'a', to: 'b', bytes: 100, startMs: HOUR_MS, endMs, isDone: true }]);
});

it('finds a heat rebalancer restless if it begins again after rests, but not if it works without a break', () => {
  const restless = (reason: MoveReason, hours: number[]) => recorded(reason, hours).restlessness.finish(8 * HOUR_MS);
  expect(restless('heat', [3, 5, 7])).toEqual({ moves: 3, returns: 0, bytesPerDay: 900 });
  expect(restless('heat', [0, 1, 2, 3, 4, 5, 6, 7])).toBeUndefined();
  expect(restless('fault', [3, 5, 7])).toBeUndefined();
});
