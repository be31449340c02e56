import { expect, it } from 'vitest';
import { withHeat } from '../../../../reports/testdata/heat.ts';
import { HOUR, hours, MODELLED_DAY, modelledDisk } from '../../../../reports/testdata/modelled-day.ts';
import { syntheticRecord } from '../../../../reports/testdata/synthetic.ts';
import type { RunRecord } from '../../../record/schema.ts';
import { hotTimeOf } from './hot-time.ts';

const CALM = withHeat(syntheticRecord('a', 1, { calm: true }), {});

/** data-3 is slow from 18:00 on, and is this busy in that hour. */
function slowedFor(minutes: number, percent: number, window: RunRecord = CALM) {
  const fault = { kind: 'slow-disk', targets: ['data-3'], endMs: (18 + minutes / 60) * HOUR };
  const disks = [modelledDisk(1, hours(10)), modelledDisk(3, hours(10, percent, 18, 19).with(19, 40))];
  const load = { ...MODELLED_DAY.load, disks, links: [] };
  const { value, atLeast = false } = hotTimeOf(
    { ...MODELLED_DAY, load, events: [{ atMs: 18 * HOUR, what: '', fault }] },
    window,
  );
  return [value, atLeast];
}

it.each([
  ['a whole step', 60, 97, [3_600, false]],
  ['half a step, at 82 %', 30, 46, [0, true]],
  ['half a step, at 78 %', 30, 44, [0, false]],
])('counts a disk that is slow for %s', (_name, minutes, percent, figure) => {
  expect(slowedFor(minutes, percent)).toEqual(figure);
});

it.each([
  ['cpu', [3, true]],
  ['disk', [0, false]],
] as const)('adds a %s that is hot in the window only if flows lack it', (resource, figure) => {
  const spot = { subject: 'node', id: 'data-1', peakFactor: 1, meanFactor: 1, ended: '' } as const;
  const scenario = { ...CALM.scenario, warmupMs: 0 };
  const window = withHeat(CALM, { scenario, hotspots: [{ ...spot, keys: [], startMs: 1_000, endMs: 4_000 }] });
  const utilisation = Array(window.buckets.count).fill(1);
  const resources = [{ resource, owner: 'data-1', role: 'data' as const, owners: 9, nodes: ['data-1'], utilisation }];
  expect(slowedFor(60, 10, { ...window, resources })).toEqual(figure);
});
