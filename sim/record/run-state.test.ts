import { describe, expect, it } from 'vitest';
import { TimeBuckets } from './buckets.ts';
import { classifyMetastability, type MetastabilityInput } from './run-state.ts';
import type { FaultRecord, OperationStatsRecord } from './schema.ts';

const fault = (startMs: number, endMs: number | null): FaultRecord => ({
  kind: 'partition',
  line: 'cut',
  targets: [],
  startMs,
  endMs,
  effects: 1,
});

/**
 * A run of 30 s of 100 operations a second, cut from 5 to 10 s, in which `badShare` of what ends in each second fails.
 */
function stateOf(badShare: (second: number) => number, change: Partial<MetastabilityInput> & { perS?: number[] } = {}) {
  const { perS = new Array<number>(30).fill(100), ...rest } = change;
  const unknown = perS.map(() => 0);
  const failed = perS.map((count, second) => count * badShare(second));
  const all = { series: { requests: perS, failed, unknown } } as unknown as OperationStatsRecord;
  const buckets = new TimeBuckets(30_000, 1_000);
  const run = { all, buckets, faults: [fault(5_000, 10_000)], durationMs: 30_000, warmupMs: 1_000, deadlineMs: 3_000 };
  return classifyMetastability({ ...run, ...rest });
}

const until = (end: number) => (second: number) => (second >= 5 && second < end ? 1 : 0);

describe('run state', () => {
  it('is stable where clients are served again as soon as all that was called under the fault has ended', () => {
    expect(stateOf(until(13))).toBe('stable');
    expect(stateOf(() => 0.3)).toBe('stable');
  });

  it('is vulnerable where the store was still down after that, and came back', () => {
    expect(stateOf(until(20))).toBe('vulnerable');
  });

  it('is metastable where it never came back', () => {
    expect(stateOf(until(30))).toBe('metastable');
    expect(stateOf((second) => (second < 5 ? 0 : 0.11))).toBe('metastable');
    expect(stateOf((second) => (second < 5 ? 0 : 0.09))).toBe('stable');
  });

  it.each<[string, ReturnType<typeof stateOf>]>([
    ['no fault was injected', stateOf(until(30), { faults: [] })],
    ['the fault lasts', stateOf(until(30), { faults: [fault(5_000, null)] })],
    ['the load is higher than before', stateOf(until(30), { perS: Array.from({ length: 30 }, (_, i) => 100 + 5 * i) })],
    ['the run ends too soon', stateOf(until(30), { faults: [fault(5_000, 24_500)] })],
    ['there was nothing before', stateOf(until(30), { faults: [fault(0, 10_000)] })],
    ['there were hardly any requests', stateOf(until(30), { perS: new Array<number>(30).fill(10) })],
  ])('is unknown if %s', (_why, state) => {
    expect(state).toBeNull();
  });

  it('is stable where goodput is as before in spite of a fault that lasts', () => {
    expect(stateOf(() => 0, { faults: [fault(5_000, null)] })).toBe('stable');
  });
});
