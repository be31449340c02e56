import { describe, expect, it } from 'vitest';
import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { FaultRecord } from '../../record/schema.ts';
import { mapOf, orderedMapOf, verdictLine } from '../testdata/check-events.ts';
import { ABC, checkerFixture, crash } from '../testdata/checker-fixture.ts';
import { CopyChangeCheck } from './copy-change.ts';

describe('I7-copies', () => {
  it('is listed only for a run whose number of copies changes', () => {
    const { map, install, finish } = checkerFixture();
    map(0, 1, [ABC]);
    expect(finish().has('I7-copies')).toBe(false);
    install(100, orderedMapOf(2, [ABC], 2, { former: 2, ordered: 2 }));
    install(200, orderedMapOf(3, [['a', 'b']], 2, { former: 2, ordered: 2 }));
    expect(finish().get('I7-copies')?.verdict).toBe('held');
  });

  it.each([
    [1, 'held: 1 trims and rises of a quorum'],
    [2, 'violated: 3 s: the quorum of partition 0 rose from 1 to 2 with 2 of 3 owners'],
  ])('judges one copy that becomes three, with a quorum of %i on the way', (former, expected) => {
    const check = new CopyChangeCheck(1);
    check.onMap(mapOf(1, [['a']]), 0);
    for (const owners of [1, 2, 3])
      check.onMap(orderedMapOf(1 + owners, [ABC.slice(0, owners)], 3, { former, ordered: 2 }), 1_000 * (1 + owners));
    expect(verdictLine(check)).toBe(expected);
  });

  const trimmed = orderedMapOf(3, [['a', 'b']], 2, { former: 2, ordered: 2 });

  /** Trims a, b and c at 10 s. */
  function trim(before: (check: CopyChangeCheck) => void, faults: FaultRecord[] = [], after: ClusterMap = trimmed) {
    const check = new CopyChangeCheck(2);
    check.onMap(mapOf(1, [ABC], 3), 0);
    check.onMap(orderedMapOf(2, [ABC], 2, { former: 2, ordered: 2 }), 1_000);
    before(check);
    check.onMap(after, 10_000);
    check.close(['m'], faults);
    return verdictLine(check);
  }
  const lacks = (node: string, sinceMs: number) => (check: CopyChangeCheck) => check.onReplica(0, node, false, sinceMs);

  it('catches a trim that keeps an incomplete replica', () => {
    expect(trim(lacks('b', 5_000))).toBe(
      'violated: 10 s: partition 0 gave up owners and kept b, which has lacked blocks since 5 s',
    );
    expect(trim(lacks('c', 5_000))).toMatch(/^held/);
    const repaired = (check: CopyChangeCheck) => {
      check.onReplica(0, 'b', false, 5_000);
      check.onReplica(0, 'b', true, 9_900);
    };
    expect(trim(repaired)).toMatch(/^held/);
  });

  it('catches a trim that keeps a node that is not up, or too few', () => {
    const nodes = trimmed.nodes.map((node) => (node.id === 'b' ? { ...node, liveness: 'suspect' as const } : node));
    for (const after of [{ ...trimmed, nodes }, { ...trimmed, partitions: [{ replicas: ['a'], joining: [] }] }])
      expect(trim(() => {}, [], after)).toBe('violated: 10 s: partition 0 gave up owners and kept 1 that are up; N is 2');
  });

  it('excuses only a report that may have come while the trim was in the log', () => {
    const slow = (target: string, endMs: number) => [{ ...crash, kind: 'slow-disk', targets: [target], startMs: 0, endMs }];
    expect(trim(lacks('b', 9_500))).toMatch(/^held/);
    expect(trim(lacks('b', 5_000), slow('m', 9_000))).toMatch(/^held/);
    expect(trim(lacks('b', 5_000), slow('m', 4_000))).toMatch(/^violated/);
    expect(trim(lacks('b', 5_000), slow('b', 9_000))).toMatch(/^violated/);
  });
});
