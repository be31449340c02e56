import { expect, it } from 'vitest';
import { Buckets } from './buckets.ts';
import type { LedgerEntry, MoveCause } from './schema.ts';
import { type BalanceInput, balanceCopyingMs, balanceWaitingMs, timeToBalanceMs } from './time-to-balance.ts';

const none = Array<null>(10).fill(null);

/** Ten buckets of a second. */
function waited(
  faultsAtMs: number[],
  arrived: number[],
  storedPeakToMean: (number | null)[],
  { move, cause = 'join', ...more }: { move?: Partial<LedgerEntry>; cause?: MoveCause } & Partial<BalanceInput> = {},
  figure = timeToBalanceMs,
) {
  const open = { cause: 'join', partition: 1, from: 'a', to: 'b', bytes: 0, blocks: 1, endMs: null, outcome: 'open' };
  const entries = move === undefined ? [] : [{ ...open, why: '', helped: null, ...move }];
  return figure({
    faults: faultsAtMs.map((startMs) => ({ kind: 'crash', line: '', targets: [], startMs, endMs: null, effects: 1 })),
    imbalance: { peakToMean: none, cov: none, jain: none, gini: none, random: none, storedPeakToMean },
    ledger: {
      entries: entries as LedgerEntry[],
      omitted: 0,
      movedBytes: { [cause]: arrived },
      flows: [],
      movedBackBytes: 0,
      toAndFroBytes: 0,
      leastBytes: null,
    },
    movedBytes: () => 0,
    ...underReplicated(),
    buckets: new Buckets(10_000, 1_000),
    durationMs: 10_000,
    migrating: [],
    hasMovesLeft: false,
    hasStoppedShort: false,
    isReweighted: false,
    ownedPeakToMean: null,
    ...more,
  } satisfies BalanceInput);
}

function underReplicated(...spans: [startMs: number, endMs: number | null, peakPartitions: number][]) {
  const level = 'under-replicated' as const;
  const listed = spans.map(([startMs, endMs, peakPartitions]) => ({ level, startMs, endMs, peakPartitions }));
  return { durability: { underReplicated: [], unavailable: [], lost: [], spans: listed } };
}

const even = Array<number>(10).fill(1);
const still = Array<number>(10).fill(0);
/** A node joins after two seconds, and is filled or not. */
const filled = [1, 1, 1.5, 1.4, 1.2, 1.05, 1.05, 1.05, 1.05, 1.05];
const empty = [1, 1, 1.5, 1.5, 1.5, 1.5, 1.5, 1.5, 1.5, 1.5];

it.each([
  ['from the fault until the last bytes have arrived', [2_500], [0, 0, 0, 5, 5, 0, 0, 0, 0, 0], filled, 2_500],
  ['the longest of several', [1_000, 5_000], [0, 5, 5, 0, 0, 0, 5, 5, 0, 0], even, 3_000],
  ['on through a fault that strikes meanwhile', [1_000, 3_000], [0, 5, 5, 5, 5, 0, 0, 0, 0, 0], even, 4_000],
  ['nothing where nothing had to move', [2_000], still, even, 0],
  ['to the end of the run at least where a new node stays empty', [2_000], still, empty, { atLeast: 8_000 }],
  [
    'the same where moves ended before half of it was evened out',
    [2_000],
    [0, 0, 0, 5, 0, 0, 0, 0, 0, 0],
    [1, 1, 1.5, 1.5, 1.4, 1.4, 1.4, 1.4, 1.4, 1.4],
    { atLeast: 8_000 },
  ],
])('counts %s', (_, faults, arrived, levels, expected) => {
  expect(waited(faults, arrived, levels)).toEqual(expected);
});

it('counts from what emptied a node, not from what came later and changed nothing', () => {
  expect(waited([2_000, 8_000], still, empty)).toEqual({ atLeast: 8_000 });
});

it('takes no notice of disks that hold more for a while when they are cleaned up', () => {
  const cleaned = [...filled.slice(0, 8), 1.5, 1.6];
  expect(waited([2_000], [0, 0, 0, 5, 5, 0, 0, 0, 0, 0], cleaned)).toBe(3_000);
});

it.each(['drain', 'leave', 'repair'] as const)('ends with the moves of a %s that leave other nodes fuller', (cause) => {
  const arrived = [0, 0, 0, 5, 5, 0, 0, 0, 0, 0];
  const fuller = [1, 1, 1, 1.2, 1.4, 1.4, 1.4, 1.4, 1.4, 1.4];
  expect(waited([2_000], arrived, fuller, { cause })).toBe(3_000);
  expect(waited([2_000, 6_000], arrived, fuller, { cause })).toBe(3_000);
  const joined = [...fuller.slice(0, 6), 1.8, 1.8, 1.8, 1.8];
  expect(waited([2_000, 6_000], arrived, joined, { cause })).toEqual({ atLeast: 4_000 });
});

const late = { startMs: 11_000, endMs: 12_000, bytes: 5, outcome: 'done' } as const;
const idle = { ...late, startMs: 9_000, cause: 'repair', bytes: 0 } as const;

it.each([
  ['goes on while a move is open', { move: { startMs: 4_500 } }, { atLeast: 8_000 }],
  ['goes on if a wave of moves follows the traffic', { move: late }, { atLeast: 8_000 }],
  ['goes on if the plan has moves left', { hasMovesLeft: true }, { atLeast: 8_000 }],
  ['goes on if the rebalancer stopped short', { hasStoppedShort: true }, { atLeast: 8_000 }],
  ['ends though the node is not yet known to have its share', { migrating: Array(10).fill(true) }, 3_000],
  ['ends though a repair that copies nothing is under way', { move: idle }, 3_000],
  ['goes on if that repair fails', { move: { ...idle, outcome: 'failed' } }, { atLeast: 8_000 }],
  ['ends though a repair starts after the traffic', { move: { ...late, cause: 'repair' } }, 3_000],
] as const)('%s', (_, more, expected) => {
  expect(waited([2_000], [0, 0, 0, 5, 5, 0, 0, 0, 0, 0], filled, more)).toEqual(expected);
});

it.each([
  ['a node that was cut off', underReplicated([4_000, 70_000, 9]), 5, { atLeast: 8_000 }],
  ['the only partition', underReplicated([2_000, null, 1]), 5, { atLeast: 8_000 }],
  ['one late write', underReplicated([9_900, 11_000, 1]), 5, 0],
  ['a node that missed nothing', underReplicated([2_000, 11_000, 9]), 0, 0],
  ['a node that was still down at the end of the run', underReplicated([2_000, null, 9]), 0, { atLeast: 0 }],
])('judges a repair after the traffic, of %s', (_, loss, bytes, expected) => {
  expect(waited([2_000], still, even, { ...loss, cause: 'repair', movedBytes: () => bytes })).toEqual(expected);
});

const during = (...buckets: number[]) => ({ migrating: still.map((_, i) => buckets.includes(i)) });

it.each([
  ['the first if its repair was still to come', 'repair', underReplicated([1_000, 8_000, 9]), 7_000],
  ['the first if its join was still to come', 'join', during(1, 2, 3, 4, 5, 6, 7), 7_000],
  ['the first, whatever the cause of its moves', 'load', during(1, 2, 3, 4, 5, 6, 7), 7_000],
  ['the second if it lost the redundancy', 'repair', underReplicated([4_000, 8_000, 9]), 4_000],
  ['the second if the first needed no repair', 'repair', underReplicated([1_000, 4_500, 9], [6_000, 8_000, 9]), 4_000],
  ['the second if it is the join', 'join', during(4, 5, 6, 7), 4_000],
  ['the second if the first join moved nothing', 'join', during(1, 2, 3, 5, 6, 7), 4_000],
] as const)('of two faults before any move, counts from %s', (_, cause, more, expected) => {
  expect(waited([1_000, 4_000], still.with(7, 5), even, { cause, ...more })).toBe(expected);
});

it.each([
  ['the second if the first ended without a repair', 4_500, null, 4_000],
  ['the first if its node was back but still behind', 3_500, 5_000, 7_000],
  ['the first if it outlasted the second', 6_000, 5_000, 7_000],
  ['the first if it lasted until the repair', 7_500, null, 7_000],
])('of two outages that overlap, counts from %s', (_, firstEndMs, secondEndMs, expected) => {
  const crash = { kind: 'crash', line: '', targets: [], effects: 1 };
  const faults = [
    { ...crash, startMs: 1_000, endMs: firstEndMs },
    { ...crash, startMs: 4_000, endMs: secondEndMs },
  ];
  expect(waited([], still.with(7, 5), even, { cause: 'repair', faults, ...underReplicated([1_000, 8_000, 9]) })).toBe(
    expected,
  );
});

it('ends after a change of weights when the map is even, though the disks are not cleaned yet', () => {
  const after = (ownedPeakToMean: number) =>
    waited([2_000], [0, 0, 0, 5, 5, 0, 0, 0, 0, 0], empty, { cause: 'load', isReweighted: true, ownedPeakToMean });
  expect([after(1.05), after(1.4)]).toEqual([3_000, { atLeast: 8_000 }]);
});

it('counts on through a fault that strikes between two waves of moves', () => {
  const waves = [0, 5, 5, 0, 0, 0, 5, 5, 0, 0];
  expect(waited([1_000, 5_000], waves, even, { migrating: waves.map((_, i) => i >= 1 && i <= 7) })).toBe(7_000);
});

it('is null without a fault, or without a level before it', () => {
  expect(waited([], still, even)).toBeNull();
  expect(waited([1_000], still, [null, ...even.slice(1)])).toBeNull();
});

it('is split into the time with an open transfer and the rest', () => {
  const move = { ...late, startMs: 4_200, endMs: 5_300 };
  const parts = [balanceCopyingMs, balanceWaitingMs];
  expect(parts.map((part) => waited([2_000], still.with(4, 5), filled, { move }, part))).toEqual([800, 2_200]);
});
