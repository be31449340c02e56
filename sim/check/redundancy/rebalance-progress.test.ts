import { describe, expect, it } from 'vitest';
import type { MoveCause } from '../../algorithms/cluster-map.ts';
import { mapOf, verdictLine } from '../testdata/check-events.ts';
import { HarmfulMovesCheck } from './rebalance-progress.ts';

/** Four partitions of 100 bytes, one replica each; three of them on a. */
function stage(target: readonly string[] = [], holdMs = 0) {
  const sizes = [100, 100, 100, 100];
  const check = new HarmfulMovesCheck(
    () => sizes,
    { hysteresisMs: 10_000, holdMs },
    () => target,
  );
  let transfers = 0;
  const move = (
    startMs: number,
    partition: number,
    from: string,
    to: string,
    cause: MoveCause = 'load',
    outcome: 'done' | 'failed' = 'done',
    more = {},
  ) => {
    const transferId = ++transfers;
    check.onStarted(
      { kind: 'move-started', transferId, cause, partition, from, to, blocks: 1, why: '', ...more },
      'metadata-1',
      startMs,
    );
    check.onEnded(
      { kind: 'move-ended', transferId, outcome, bytes: 100, blocks: 1, why: '' },
      'metadata-1',
      startMs + 100,
    );
  };
  const map = (nowMs: number, epoch: number, owners: string) => {
    check.setMap(
      mapOf(
        epoch,
        [...owners].map((id) => [id]),
      ),
      nowMs,
    );
  };
  const verdict = () => {
    check.close();
    return verdictLine(check);
  };
  map(0, 1, 'aaab');
  return { check, sizes, move, map, verdict };
}

describe('I12 rebalance progress', () => {
  it('lets moves for heat fill a node, but not undo each other', () => {
    const { move, map, verdict } = stage();
    move(1_000, 3, 'b', 'a', 'heat');
    map(1_100, 2, 'aaaa');
    expect(verdict()).toMatch(/^held/);
    const other = stage();
    other.move(1_000, 3, 'b', 'a', 'heat');
    other.move(2_000, 3, 'a', 'b', 'heat');
    expect(other.verdict()).toContain('partition 3 goes from a back to b');
  });

  it.each([
    [true, /^held/],
    [false, /^violated/],
  ])('judges a move by new weights unless it was planned before them: %s', (before, expected) => {
    const { check, move, verdict } = stage();
    const reweighted = (epoch: number, owners: string) => {
      const map = mapOf(
        epoch,
        [...owners].map((id) => [id]),
      );
      return { ...map, nodes: map.nodes.map((node) => ({ ...node, weight: node.id === 'b' ? 2 : 1 })) };
    };
    check.onPlanned('metadata-1', 800);
    check.setMap(reweighted(2, 'aaab'), 900);
    if (!before) check.onPlanned('metadata-1', 950);
    move(1_000, 3, 'b', 'a');
    check.setMap(reweighted(3, 'aaaa'), 1_100);
    expect(verdict()).toMatch(expected);
  });

  it('does not blame a move for what was written after its plan', () => {
    const { check, sizes, move, map, verdict } = stage();
    sizes[3] = 0;
    check.onPlanned('metadata-1', 900);
    sizes[3] = 20;
    move(1_000, 3, 'b', 'a');
    map(1_100, 2, 'aaaa');
    expect(verdict()).toMatch(/^held/);
  });

  it('takes no move to the source of a new copy for a move back', () => {
    const { move, verdict } = stage([], 60_000);
    move(1_000, 3, 'b', 'c', 'new-copy');
    move(2_000, 3, 'c', 'b', 'heat');
    expect(verdict()).toMatch(/^held/);
  });

  it.each([
    [1, /^violated/],
    [2, /^held/],
  ])('judges a round of moves only if the number of copies stays at 1: %i', (replication, expected) => {
    const { check, move, verdict } = stage();
    move(1_000, 3, 'b', 'a');
    check.setMap(mapOf(2, [['a'], ['a'], ['a'], ['b']], replication), 1_050);
    check.setMap(mapOf(3, [['a'], ['a'], ['a'], ['a']]), 1_100);
    expect(verdict()).toMatch(expected);
  });

  it('grants the leader a clock that runs a little fast', () => {
    const { move, verdict } = stage();
    move(1_000, 3, 'b', 'a', 'heat');
    move(10_700, 3, 'a', 'b', 'heat');
    expect(verdict()).toMatch(/^held/);
  });

  it('holds where moves even the load out', () => {
    const { move, map, verdict } = stage();
    move(1_000, 0, 'a', 'c');
    map(1_100, 2, 'caab');
    move(1_200, 1, 'a', 'd');
    map(1_300, 3, 'cdab');
    expect(verdict()).toBe('held: 3 moves and rounds of moves');
  });

  it('judges the end of a round, not the way there', () => {
    const { move, map, verdict } = stage();
    move(1_000, 3, 'b', 'a');
    map(1_100, 2, 'aaaa');
    move(1_200, 0, 'a', 'c');
    map(1_300, 3, 'caaa');
    expect(verdict()).toContain('held');
  });

  it('catches moves that leave the fullest node fuller', () => {
    const { move, map, verdict } = stage();
    move(1_000, 3, 'b', 'a');
    map(1_100, 2, 'aaaa');
    expect(verdict()).toBe(
      'violated: 1.1 s: moves for balance since 1 s raised the fullest node from 3.000 to 4.000 of its share',
    );
  });

  it.each([
    ['a', /^held/],
    ['c', /^violated/],
  ])("excuses only a move to the placement's target, here %s", (target, expected) => {
    const { move, map, verdict } = stage([target]);
    move(1_000, 3, 'b', 'a');
    map(1_100, 2, 'aaaa');
    expect(verdict()).toMatch(expected);
  });

  it('expects no data on a replaced node', () => {
    const { check, move, verdict } = stage();
    const map = (epoch: number, owners: readonly string[]) => {
      const plain = mapOf(
        epoch,
        owners.map((ids) => [...ids]),
        2,
      );
      const [a, ...others] = plain.nodes.map((node) => ({ ...node, zone: 'ac'.includes(node.id) ? 'x' : 'y' }));
      const lost = { id: 'e', zone: 'y', liveness: 'down' } as const;
      return a === undefined ? plain : { ...plain, nodes: [a, ...others, { ...a, ...lost }] };
    };
    check.setMap(map(2, ['ab', 'ab', 'ad', 'ad']), 900);
    move(1_000, 2, 'd', 'b');
    move(1_000, 3, 'a', 'c');
    check.setMap(map(3, ['ab', 'ab', 'ab', 'cd']), 1_100);
    expect(verdict()).toBe('held: 3 moves and rounds of moves');
  });

  it('goes by the sizes that the plan went by, and by no others', () => {
    const run = (bytesMeanwhile: number, bytesAfter = bytesMeanwhile) => {
      const { sizes, move, map, verdict } = stage();
      sizes[3] = 0;
      move(9_000, 3, 'b', 'a');
      sizes[3] = bytesMeanwhile;
      move(9_200, 3, 'a', 'a');
      map(9_300, 2, 'aaaa');
      sizes[3] = bytesAfter;
      return verdict();
    };
    expect(run(0, 100)).toBe('held: 3 moves and rounds of moves');
    expect(run(10)).toBe('held: 3 moves and rounds of moves');
    expect(run(100)).toBe('held: 2 moves and rounds of moves');
  });

  it('does not blame balance for what other causes, failures and changes of membership do', () => {
    for (const spoil of ['drain', 'failed', 'election'] as const) {
      const { check, move, map, verdict } = stage();
      if (spoil === 'failed') move(900, 1, 'a', 'b', 'load', 'failed');
      move(1_000, 3, 'b', 'a', spoil === 'drain' ? 'drain' : 'load');
      if (spoil === 'election') check.onElection();
      map(1_100, 2, 'aaaa');
      expect(verdict()).not.toContain('violated');
    }
  });

  it('takes a copy for reads neither for a way back nor for the last move', () => {
    const { move, verdict } = stage();
    move(1_000, 0, 'a', 'c');
    move(2_000, 0, 'c', 'a', 'heat', 'done', { asReader: true });
    expect(verdict()).not.toContain('violated');
    move(3_000, 0, 'c', 'a');
    expect(verdict()).toContain('3 s: partition 0 goes from c back to a');
  });

  it.each([
    ['drain', 0, 2_000, false],
    ['drain', 5_000, 2_000, true],
    ['load', 1_000, 5_000, true],
    ['load', 30_000, 20_000, true],
  ] as const)(
    'after a move for %s and with a hold of %i ms, a return at %i ms is early: %s',
    (cause, holdMs, atMs, isEarly) => {
      const { move, verdict } = stage([], holdMs);
      move(1_000, 0, 'a', 'c', cause);
      move(atMs, 0, 'c', 'a');
      expect(verdict().includes('back to')).toBe(isEarly);
    },
  );

  it('catches a replica that goes there and back within the hysteresis', () => {
    const run = (pauseMs: number, cause: MoveCause) => {
      const { move, map, verdict } = stage();
      move(1_000, 0, 'a', 'c');
      map(1_100, 2, 'caab');
      move(1_100 + pauseMs, 0, 'c', 'a', cause);
      map(1_300 + pauseMs, 3, 'aaab');
      return verdict();
    };
    expect(run(9_000, 'load')).toContain(
      '10.1 s: partition 0 goes from c back to a, which it left at 1.1 s; 10 s must lie between',
    );
    expect(run(9_000, 'drain')).not.toContain('back to');
    expect(run(11_000, 'load')).not.toContain('back to');
  });
});
