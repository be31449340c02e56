import { describe, expect, it } from 'vitest';
import { verdictLine } from '../testdata/check-events.ts';
import { LeftoversCheck, type LeftoversCheckContext, type LeftoverWorkAndBlocks } from './leftovers.ts';

const IDLE = { leader: 'm', repairs: 0, moves: 0, transfers: 0 };
const CALM: LeftoversCheckContext = {
  nowMs: 500_000,
  workDueMs: 60_000,
  disturbedMs: 30_000,
  blocker: undefined,
  canBeReached: () => true,
};

function judge(
  left: Partial<LeftoverWorkAndBlocks>,
  due: Partial<LeftoversCheckContext> = {},
  hasOrders = false,
): string {
  const check = new LeftoversCheck(200_000);
  const unknown = [
    { id: 'old', partition: 3, ageMs: 300_000 },
    { id: 'new', partition: 3, ageMs: 1_000 },
  ];
  check.close(
    { work: IDLE, inventories: [{ node: 'a', blocks: 10, unknown, hasOrders }], ...left },
    { ...CALM, ...due },
  );
  return verdictLine(check);
}

describe('leftovers', () => {
  it('finds a block that outlived its grace, and leaves the younger one', () => {
    expect(judge({})).toBe(
      'violated: 500 s: a holds block old of partition 3 for 300 s, and metadata knows nothing of it; 200 s are accepted',
    );
  });

  it('waits for the grace after the last disturbance, and for orders that the node has', () => {
    const held = 'held: 10 blocks on 1 nodes, 2 of them unknown to metadata but not yet due for deletion';
    expect(judge({}, { disturbedMs: 400_000 })).toBe(held);
    expect(judge({}, {}, true)).toBe(held);
  });

  it.each([
    ['held', [[true, 250_000]]],
    ['violated', [[true, 150_000]]],
    [
      'violated',
      [
        [true, 250_000],
        [false, 290_000],
      ],
    ],
  ] as const)('waits while a node is suspect, but not beyond the longest hold: %s after %j', (verdict, changes) => {
    const check = new LeftoversCheck(200_000, 100_000);
    for (const [isSuspect, atMs] of changes) check.onLiveness('a', isSuspect, atMs);
    const unknown = [{ id: 'old', partition: 3, ageMs: 300_000 }];
    check.close({ work: IDLE, inventories: [{ node: 'a', blocks: 10, unknown, hasOrders: false }] }, CALM);
    expect(verdictLine(check)).toMatch(verdict);
  });

  it('ignores unreachable nodes', () => {
    expect(judge({}, { canBeReached: () => false })).toMatch('held: 0 blocks');
  });

  it('requires empty queues by their deadline', () => {
    const work = { ...IDLE, moves: 2 };
    expect(judge({ work, inventories: [] })).toMatch('violated: 500 s: m has 0 repairs, 2 moves and 0 transfers open');
    expect(judge({ work, inventories: [] }, { workDueMs: 600_000 })).toMatch('not-judged: 0 repairs, 2 moves');
    expect(judge({ work, inventories: [] }, { blocker: 'a zone is gone' })).toMatch('but a zone is gone');
    expect(judge({ inventories: [] })).toMatch('held');
  });

  it('is not judged without a leader', () => {
    expect(judge({ work: undefined })).toBe('not-judged: there was no metadata leader to inspect');
  });
});
