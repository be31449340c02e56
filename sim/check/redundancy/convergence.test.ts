import { describe, expect, it } from 'vitest';
import type { CheckerConfig, FinishedRunFacts } from '../checker-input.ts';
import { mapOf, orderedMapOf } from '../testdata/check-events.ts';
import { ABC, checkerFixture, crash } from '../testdata/checker-fixture.ts';

describe('I8 convergence', () => {
  const run = (script: (staged: ReturnType<typeof checkerFixture>) => void, facts: Partial<FinishedRunFacts> = {}) => {
    const staged = checkerFixture();
    staged.map(0, 1, [ABC, ABC]);
    staged.checker.nodeState('b', 'down', 20_000);
    script(staged);
    return staged.verdict('I8', { faults: [crash], faultsPlanned: 1, ...facts });
  };

  it('holds when redundancy is back in time', () => {
    expect(run(({ checker }) => checker.nodeState('b', 'up', 30_000))).toBe(
      'held: whole 0 s after the last fault and the end of traffic',
    );
    expect(
      run(({ map }) =>
        map(50_000, 2, [
          ['a', 'c', 'd'],
          ['a', 'c', 'd'],
        ]),
      ),
    ).toBe('held: whole 20 s after the last fault and the end of traffic');
  });

  it('does not count the read-back, during which it sees no repair', () => {
    expect(run(() => {}, { observedUntilMs: 100_000 })).toMatch('violated: 2 partitions lack replicas 70 s after');
    expect(run(() => {}, { observedUntilMs: 80_000 })).toMatch('not-judged: the run ended 50 s after');
  });

  it('catches a store that does not heal, or too late', () => {
    expect(run(({ map }) => map(50_000, 2, [['a', 'c', 'd'], ABC]))).toBe(
      'violated: 1 partitions lack replicas 170 s after the last fault and the end of traffic (1 …); 60 s are accepted (convergeWithin)',
    );
    expect(
      run(({ map }) =>
        map(95_000, 2, [
          ['a', 'c', 'd'],
          ['a', 'c', 'd'],
        ]),
      ),
    ).toBe('violated: whole only 65 s after the last fault and the end of traffic; 60 s are accepted (convergeWithin)');
    expect(
      run(({ checker }) => {
        checker.nodeState('b', 'up', 30_000);
        checker.onEvent('metadata-0', { kind: 'replica', partition: 1, node: 'b', complete: false }, 31_000);
      }),
    ).toContain('violated: 1 partitions lack replicas');
  });

  it('does not judge where time or nodes are too few', () => {
    expect(run(() => {}, { nowMs: 50_000 })).toBe(
      'not-judged: the run ended 20 s after the last fault and the end of traffic; it has 60 s',
    );
    const stopMore = ({ checker }: ReturnType<typeof checkerFixture>) => {
      for (const id of ['a', 'c']) checker.nodeState(id, 'down', 25_000);
    };
    expect(run(stopMore)).toBe('not-judged: 1 data nodes are left running and in reach, too few for 3 replicas');
  });

  it('does not judge what a fault without an end forbids', () => {
    const forGood = (kind: string, targets: string[]): Partial<FinishedRunFacts> => ({
      faults: [crash, { ...crash, kind, targets, endMs: null }],
      faultsPlanned: 2,
    });
    expect(run(() => {}, forGood('isolate', ['c']))).toBe(
      'not-judged: 2 data nodes are left running and in reach, too few for 3 replicas',
    );
    expect(run(() => {}, forGood('isolate', ['metadata-0', 'metadata-2']))).toBe(
      'not-judged: no majority of metadata can be reached to order repairs',
    );
    expect(run(() => {}, forGood('partition', ['gateway-0']))).toBe(
      'not-judged: a partition without an end may block repairs',
    );
    expect(
      run(() => {}, forGood('isolate', ['gateway-0'])),
      'repairs need no gateway',
    ).toContain('violated');
    expect(run(() => {}, { faults: [crash, { ...crash, kind: 'isolate', targets: ['c'] }] })).toContain('violated');
  });
});

describe('I8 after a change of the number of copies', () => {
  const quorums = { former: 2, ordered: 2 };
  const AB = ['a', 'b'];
  /** Orders `copies` at 20 s for a partition on these owners. */
  function stage(owners: readonly string[], copies: number, change: Partial<CheckerConfig> = {}) {
    const { install, checker, verdict } = checkerFixture(change);
    install(0, mapOf(1, [owners], owners.length));
    install(20_000, orderedMapOf(2, [owners], copies, quorums));
    const faults = [{ ...crash, kind: 'set-replication', targets: [], endMs: null }];
    return { install, checker, verdict: (nowMs = 200_000) => verdict('I8', { faults, faultsPlanned: 1, nowMs }) };
  }
  const full = (...nodes: string[]): Partial<CheckerConfig> => ({
    diskOf: (id) => ({ usedBytes: nodes.includes(id) ? 10 : 0, reservedBytes: 0, capacityBytes: 10 }),
  });

  it.each([
    [50_000, 'held: whole 30 s after'],
    [90_000, 'violated: all partitions had 3 owners only 70 s after'],
  ])('judges a change that ends at %i ms by the deadline', (endMs, expected) => {
    const { install, verdict } = stage(AB, 3);
    install(endMs, orderedMapOf(3, [ABC], 3, quorums));
    expect(verdict()).toContain(expected);
  });

  it('catches copies that are never made or never given up', () => {
    expect(stage(AB, 3).verdict()).toContain('violated: 1 partitions do not have the 3 owners that were ordered 180 s');
    expect(stage(ABC, 2).verdict()).toContain('violated: 1 partitions do not have the 2 owners');
  });

  it('does not judge without time, nodes, room or moves', () => {
    expect(stage(AB, 3).verdict(50_000)).toContain('not-judged: the run ended 30 s after');
    expect(stage(AB, 5).verdict()).toMatch(/^not-judged: .* too few for 5 replicas/);
    expect(stage(AB, 3, full('c', 'd')).verdict()).toMatch(/^not-judged: .* no node has room/);
    expect(stage(AB, 3, { holdsMoves: true }).verdict()).toMatch(/^not-judged: .* moves are paused/);
  });

  it('takes no excuse that does not explain the delay', () => {
    expect(stage(AB, 3, full('c')).verdict()).toMatch(/^violated/);
    expect(stage(ABC, 2, full('a', 'b', 'c', 'd')).verdict()).toMatch(/^violated/);
    const paused = stage(AB, 3, { holdsMoves: true });
    paused.checker.onEvent('metadata-0', { kind: 'replica', partition: 0, node: 'b', complete: false }, 21_000);
    expect(paused.verdict()).toContain('violated: 1 partitions lack replicas');
  });
});
