import { expect, it, vi } from 'vitest';
import { HOUR, MEASURED_DAY } from '../testdata/modelled-day.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { viewOf } from './view.ts';

const CALM = syntheticRecord('a', 1, { buckets: 2, calm: true });

it('names the events of a run only once, and only if they are asked for', () => {
  const faults = [{ kind: 'crash', line: 'crash', targets: ['data-1'], startMs: 0, endMs: null, effects: 1 }];
  const read = vi.spyOn(faults, 'filter');
  const view = viewOf({ ...CALM, faults });
  expect(read).not.toHaveBeenCalled();
  expect(view.events[0]?.what).toContain('data-1');
  expect(view.events).toBe(view.events);
});

it('does not give the start of later moves the latencies of an event that is over', () => {
  const onset = { latencies: { getP99Ms: 1_030, putP99Ms: 900 }, availabilityAfter: 1 };
  const crash = { atMs: HOUR, endMs: 2 * HOUR, events: [], movedBytes: 1, worstAvailability: 1, latencies: {}, onset };
  const first = { requestsPerS: 100, isCopying: true, onsetMs: 10_000 };
  const windows = [
    { ...first, atMs: HOUR, worstIn: ['putP99Ms'] },
    { ...first, atMs: 20 * HOUR, worstIn: ['getP99Ms'] },
  ];
  const figures = { getP99Ms: { label: '', unit: 'ms', better: 'lower', value: 2_000 } } as const;
  const { stretches } = viewOf({ ...CALM, figures, longRun: { ...MEASURED_DAY, windows, incidents: [crash] } });
  expect(stretches.map(({ latencies }) => latencies)).toEqual([onset.latencies, { getP99Ms: 2_000 }]);
});
