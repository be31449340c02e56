import { expect, it } from 'vitest';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import { leavesWorkUndone, summariseRebalancing } from './rebalancing.ts';

it('reports cost and benefit from the first moved byte to the last', () => {
  const record = syntheticRecord('p2c', 1, { buckets: 10, durationMs: 10_000, calm: true });
  const [all] = record.operations;
  if (all === undefined) throw new Error('no operations');
  const summary = summariseRebalancing({
    ...record,
    scenario: { ...record.scenario, warmupMs: 1_000 },
    operations: [{ ...all, series: { ...all.series, p99Ms: [99, 10, 12, 40, 60, 50, null, 11, 11, 11] } }],
    ledger: {
      ...record.ledger,
      leastBytes: 90,
      movedBackBytes: 7,
      toAndFroBytes: 9,
      movedBytes: { load: [0, 0, 0, 50, 0, 50, 0, 0, 0, 0] },
    },
    imbalance: {
      ...record.imbalance,
      storedPeakToMean: [1.9, 1.5, 1.4, 1.3, 1.3, 1.2, 1.2, 1.1, 1.1, null],
      peakToMean: [9, 2, 3, 9, 9, 9, 1, 1, 1.5, 2],
    },
    figures: { ...record.figures, bytesMoved: { label: '', unit: 'bytes', better: 'lower', value: 130 } },
  });
  expect(summary).toEqual({
    movedBytes: 130,
    isUnfinished: false,
    leastBytes: 90,
    movedBackBytes: 7,
    leastForResultBytes: 121,
    p99Ms: { moving: 45, still: 11 },
    stored: { before: 1.4, after: 1.1 },
    timeToBalance: null,
    waitingMs: null,
    requests: { before: 2.5, after: 1.25 },
  });
});

it('reports no change where nothing moved', () => {
  const summary = summariseRebalancing(syntheticRecord('p2c', 1, { buckets: 10, calm: true }));
  expect(summary).toMatchObject({ stored: null, requests: null, p99Ms: { moving: null } });
});

it('leaves bytes that wait to be freed out of the evenness after the moves', () => {
  const record = syntheticRecord('p2c', 1, { buckets: 3, calm: true });
  const { stored } = summariseRebalancing({
    ...record,
    ledger: { ...record.ledger, movedBytes: { join: [0, 50, 0] } },
    imbalance: { ...record.imbalance, storedPeakToMean: [1.9, 1.8, 1.72] },
    figures: { ownedPeakToMean: { label: '', unit: 'ratio', better: 'lower', value: 1.17 } },
  });
  expect(stored).toEqual({ before: 1.9, after: 1.17 });
});

it.each([
  [[0.9, 1.1, 1], false],
  [[0.97, 0.98, 0.99], true],
  [[0.5, 0.6, 1], true],
])('tells the luck of a layout from undone work: %j', (shares, isUndone) => {
  expect(leavesWorkUndone(shares)).toBe(isUndone);
});
