import { describe, expect, it } from 'vitest';
import { mapOf } from '../../check/testdata/check-events.ts';
import type { Inherited, StoreEvent } from '../../store/events.ts';
import { LeaderEventMerger } from './leader-reports.ts';

const move = {
  kind: 'move-started',
  transferId: 1,
  cause: 'repair',
  partition: 0,
  from: 'a',
  to: 'b',
  blocks: 1,
  why: '',
} as const;
const lost = { kind: 'lost', id: 'x', partition: 0 } as const;
const epoch = (
  number: number,
  replicas: string[],
  joining: string[] = [],
  inherited?: Partial<Inherited>,
): StoreEvent => ({
  kind: 'epoch',
  map: { ...mapOf(number, []), partitions: [{ replicas, joining }] },
  why: '',
  ...(inherited && { inherited: { moves: [], lost: [], ...inherited } }),
});

/**
 * Feeds the old leader's early events, an election, the new leader's first event and the old leader's late events to
 * `LeaderEventMerger`, and returns the events that pass after the election.
 */
function afterElection(before: StoreEvent[], first: StoreEvent, late: StoreEvent[] = []): StoreEvent[] {
  const passed: StoreEvent[] = [];
  const reports = new LeaderEventMerger((_, event) => passed.push(event));
  for (const event of before) reports.onEvent('old', event);
  reports.onEvent('new', { kind: 'election', term: 2, leader: 'new' });
  reports.onEvent('new', first);
  for (const event of late) reports.onEvent('old', event);
  return passed.slice(before.length + 1);
}

describe('the reports of successive leaders', () => {
  const inherited = epoch(2, ['a'], ['b'], { moves: [move], lost: [lost] });

  it('hold each map, move and loss once, whether the old leader reported it never, late or in time', () => {
    const late = [move, lost, { kind: 'replica', partition: 0, node: 'a', complete: false } as const];
    expect(afterElection([epoch(1, ['a'])], inherited)).toEqual([move, lost, inherited]);
    expect(afterElection([epoch(1, ['a'])], inherited, late)).toEqual([move, lost, inherited]);
    expect(afterElection([move, lost, epoch(2, ['a'], ['b'])], inherited)).toEqual([]);
  });

  it('hold a loss that recurs after a node had returned with the block', () => {
    const returned = {
      kind: 'node-state',
      node: 'c',
      liveness: 'up',
      membership: 'active',
      why: '',
      disk: 'same',
    } as const;
    const before = [move, { ...lost, heldBy: ['c'] }, returned, epoch(2, ['a'], ['b'])];
    expect(afterElection(before, inherited)).toEqual([lost]);
  });

  it.each([
    ['a move whose target took over', epoch(2, ['a'], ['b']), ['b'], 'done'],
    ['a move that was given up', epoch(2, ['a'], ['b']), ['a'], 'cancelled'],
    ['a refill', epoch(2, ['a', 'b']), ['a', 'b'], 'cancelled'],
  ])('end %s', (_, before, replicas, outcome) => {
    const [ended] = afterElection(
      [move, before, { ...move, kind: 'copied', id: 'b', sizeBytes: 7 }],
      epoch(3, replicas, [], {}),
    );
    expect(ended).toMatchObject({ kind: 'move-ended', transferId: 1, outcome, bytes: 7, blocks: 1 });
  });
});
