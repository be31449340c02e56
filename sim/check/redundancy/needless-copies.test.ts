import { describe, expect, it } from 'vitest';
import type { MoveCause } from '../../algorithms/cluster-map.ts';
import type { Disruption } from '../../algorithms/placements/placement.ts';
import type { FaultRecord } from '../../record/schema.ts';
import { mapOf, orderedMapOf, verdictLine } from '../testdata/check-events.ts';
import { MinimalMovementCheck } from './needless-copies.ts';
import { type KeyBlocksLookup, PartitionSizeTracker } from './partition-bytes.ts';

const join: FaultRecord = {
  kind: 'add-nodes',
  line: 'add d',
  targets: ['d'],
  startMs: 10_000,
  endMs: 10_000,
  effects: 1,
};

const GARBAGE_MS = 5_000;

/** The blocks of the version that was committed last. */
let committed: ReturnType<KeyBlocksLookup> = [];

/** 100 partitions of 10 bytes each, long before anything moves. */
function inventory(): PartitionSizeTracker {
  const stored = new PartitionSizeTracker(() => committed);
  for (let key = 0; key < 100; key++) put(stored, key, 10, 0);
  stored.countTurnoverFrom(join.startMs, GARBAGE_MS);
  return stored;
}

function put(stored: PartitionSizeTracker, key: number, sizeBytes: number, nowMs: number): void {
  committed = [{ id: `${key} at ${nowMs}`, partition: key, sizeBytes }];
  stored.onWrite(String(key), nowMs);
}

function verdict(
  copied: readonly (readonly [MoveCause, number])[],
  leastBytes: number | null,
  {
    faults = [join],
    stored = inventory(),
    disruption,
    outcome = 'done',
    followsPlacement = true,
  }: {
    faults?: FaultRecord[];
    stored?: PartitionSizeTracker;
    disruption?: Disruption;
    outcome?: 'done' | 'failed';
    followsPlacement?: boolean;
  } = {},
): string {
  const check = new MinimalMovementCheck(stored, disruption, followsPlacement);
  for (const [transferId, [cause, sizeBytes]] of copied.entries()) {
    check.onCopied({ kind: 'copied', id: 'b', transferId, cause, partition: transferId, from: 'a', sizeBytes });
    check.onEnded({ kind: 'move-ended', transferId, outcome, bytes: sizeBytes, blocks: 1, why: '' });
  }
  check.close(leastBytes, faults);
  return verdictLine(check);
}

const moves = (loadBytes: number) =>
  [
    ['join', 1_000],
    ['load', loadBytes],
  ] as const;

describe('I9 needless copies', () => {
  it('holds up to the allowance, over all causes together', () => {
    expect(verdict(moves(550), 1_000)).toBe('held: 1.55 times the least of 1000 bytes');
  });

  it('goes by what the placement promises where that is more', () => {
    const disruption = { disruption: 2, weightDisruption: 3 };
    expect(verdict(moves(1_300), 1_000, { disruption })).toContain('held');
    expect(verdict(moves(1_301), 1_000, { disruption })).toContain('2.30 times are accepted');
    const faults = [{ ...join, kind: 'set-weight' }];
    expect(verdict(moves(2_301), 1_000, { disruption, faults })).toContain('3.30 times are accepted');
  });

  it('does not count new copies', () => {
    expect(verdict([...moves(0), ['new-copy', 9_000]], 1_000)).toBe('held: 1.00 times the least of 1000 bytes');
  });

  it.each([
    ['a', '2.00'],
    ['b', '1.00'],
  ])('allows one move back only if a trim keeps an owner that placement does not name: %s', (kept, ratio) => {
    const check = new MinimalMovementCheck(inventory());
    check.onMap(mapOf(1, [['a', 'b']], 2), () => ['a', 'b']);
    check.onMap(orderedMapOf(2, [[kept]], 1, { former: 1, ordered: 1 }), () => ['a']);
    for (const transferId of [1, 2]) {
      check.onCopied({ kind: 'copied', id: 'b', transferId, cause: 'load', partition: 0, from: kept, sizeBytes: 1_000 });
      check.onEnded({ kind: 'move-ended', transferId, outcome: 'done', bytes: 1_000, blocks: 1, why: '' });
    }
    check.close(1_000, [join]);
    expect(verdictLine(check)).toContain(`${ratio} times the least`);
  });

  it('catches more than that', () => {
    expect(verdict(moves(551), 1_000)).toBe(
      'violated: 1551 bytes were moved, 1.55 times the least of 1000; 1.55 times are accepted',
    );
  });

  it('grants it for as many transfers as are accepted, not for every needless one', () => {
    const stored = inventory();
    for (let key = 0; key < 100; key++) {
      put(stored, key, 40, 12_000);
      put(stored, key, 10, 12_000);
    }
    const everything = Array.from({ length: 100 }, () => ['join', 100] as const);
    // Two partitions had to move; at 1 + 0.25 + 3 / root 2 times that, seven may, with 100 unseen bytes each.
    expect(verdict(everything, 20, { stored })).toMatch(
      /^violated: 10000 bytes .* 3.37 times are accepted and 700 bytes/,
    );
  });

  it('grants the garbage and the new versions of what was moved, and of nothing else', () => {
    const stored = inventory();
    put(stored, 1, 40, 4_000);
    put(stored, 1, 10, 6_000);
    put(stored, 1, 9, 11_000);
    put(stored, 1, 10, 12_000);
    put(stored, 7, 500, 12_000);
    put(stored, 7, 10, 12_000);
    const seen = 40 + 10 + 9 + (9 + 10);
    expect(verdict(moves(550 + seen), 1_000, { stored })).toContain('held');
    expect(verdict(moves(551 + seen), 1_000, { stored })).toBe(
      'violated: 1629 bytes were moved, 1.63 times the least of 1000; 1.55 times are accepted and 78 bytes that were written meanwhile or were garbage',
    );
  });

  it('grants more where the bytes lie in few partitions', () => {
    const stored = inventory();
    put(stored, 50, 1_000, 0);
    expect(verdict(moves(1_500), 1_000, { stored })).toContain('held: 2.50 times');
  });

  it('does not count repairs and cancelled moves', () => {
    const repaired = [...moves(550), ['repair', 9_000]] as const;
    expect(verdict(repaired, 1_000)).toBe('held: 1.55 times the least of 1000 bytes');
    expect(verdict(moves(9_000), 1_000, { outcome: 'failed' })).toBe('held: 0.00 times the least of 1000 bytes');
  });

  it('does not count moves for balance where more than placement asks for them', () => {
    expect(verdict(moves(9_000), 1_000, { followsPlacement: false })).toContain('held: 1.00 times');
    expect(verdict([['join', 9_000]], 1_000, { followsPlacement: false })).toContain('violated');
  });

  it('does not judge without changes of membership, or without a promise of the placement', () => {
    expect(verdict([['load', 9_000]], null)).toBe('not-judged: no node joined, left or changed its weight');
    expect(verdict(moves(9_000), 10, { disruption: { disruption: Number.POSITIVE_INFINITY } })).toBe(
      'not-judged: the placement promises nothing',
    );
  });

  it('rounds a minimum of less than one replica up to one', () => {
    expect(verdict([['load', 10]], 2)).toContain('held');
    expect(verdict([['load', 50]], 2)).toContain('violated');
  });
});
