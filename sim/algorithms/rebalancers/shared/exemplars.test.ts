import { describe, expect, it } from 'vitest';
import type { RebalanceNode, RebalanceView } from '../rebalancer.ts';
import { createRebalancer, rebalancers } from '../registry.ts';

/** Tests each algorithm's distinctive behaviour on tiny clusters. Disks hold 100 bytes. */

function node(id: string, place: Partial<RebalanceNode> = {}): RebalanceNode {
  const fixed = { zone: 'z', rack: 'r', host: id, weight: 1, membership: 'active', accepts: true } as const;
  return { id, ...fixed, usedBytes: 0, capacityBytes: 100, ...place };
}

/** Partitions of one replica each: sizes by node. */
function view(nodes: readonly RebalanceNode[], held: Record<string, readonly number[]>): RebalanceView {
  const owned = Object.entries(held).flatMap(([id, sizes]) => sizes.map((bytes) => ({ id, bytes })));
  const partitions = owned.map(({ id, bytes }, number) => {
    return { number, replicas: [id], joining: [], target: [id], bytes, movedMs: Number.NEGATIVE_INFINITY };
  });
  const used = nodes.map((each) => ({ ...each, usedBytes: (held[each.id] ?? []).reduce((a, b) => a + b, 0) }));
  return { nowMs: 0, replication: 1, nodes: used, partitions };
}

function plan(name: string, seen: RebalanceView, options?: Record<string, number | string>): string[] {
  return createRebalancer(name, options)
    .plan(seen)
    .map(({ partition, from, to }) => `${partition}: ${from} → ${to}`);
}

const tens = (count: number) => Array<number>(count).fill(10);

describe('threshold', () => {
  it('pairs nodes of one rack before others', () => {
    const nodes = [node('full'), node('far', { rack: 'other' }), node('near')];
    expect(plan('threshold', view(nodes, { full: tens(6), far: tens(1), near: tens(1) }))).toEqual(['0: full → near']);
    expect(plan('threshold', view(nodes.slice(0, 2), { full: tens(6), far: tens(1) }))).toEqual(['0: full → far']);
  });

  it('moves at most the threshold off a node in one plan, and nothing to the other side of the mean', () => {
    const nodes = [node('full'), node('empty')];
    // The mean is 40 %: both are 40 points from it, and 25 may move.
    const seen = view(nodes, { full: tens(8), empty: [] });
    expect(plan('threshold', seen, { thresholdPercent: 25 })).toEqual(['0: full → empty', '1: full → empty']);
    expect(plan('threshold', view(nodes, { full: [30, 30], empty: [] }), { thresholdPercent: 25 })).toEqual([]);
  });

  it('relieves a node that is too full to be given anything', () => {
    const nodes = [node('full', { accepts: false }), node('empty')];
    expect(plan('threshold', view(nodes, { full: tens(9), empty: [] }))).toEqual(['0: full → empty']);
  });

  it('leaves nodes alone that are all within the threshold, in points of capacity', () => {
    expect(plan('threshold', view([node('full'), node('empty')], { full: tens(2), empty: [] }))).toEqual([]);
    expect(
      plan('threshold', view([node('full'), node('empty')], { full: tens(2), empty: [] }), { thresholdPercent: 9 }),
    ).toEqual([]);
    expect(
      plan('threshold', view([node('full'), node('empty')], { full: [5, 5, 5, 5], empty: [] }), {
        thresholdPercent: 9,
      }),
    ).toEqual(['0: full → empty']);
  });
});

// By the rules of Ozone's ContainerBalancerTask.
describe('container-balancer', () => {
  /** Nodes that hold these, and so many others that are 40 % full. */
  const seen = (held: Record<string, readonly number[]>, others = 0) => {
    const usual = Array.from({ length: others }, (_, i) => [`usual-${i}`, [40]] as const);
    const all = { ...held, ...Object.fromEntries(usual) };
    return view(
      Object.keys(all).map((id) => node(id)),
      all,
    );
  };

  it('moves the largest partition that fits off the fullest node to the emptiest', () => {
    const moves = plan('container-balancer', seen({ full: [5, 20, 30], fuller: [10, 50], low: [20], lower: [15] }), {
      maxInvolvedPercent: 100,
      thresholdPercent: 15,
    });
    // The mean is 37.5 %. 50 would fill a node over the upper limit.
    expect(moves).toEqual(['3: fuller → lower', '2: full → low']);
  });

  it('limits the nodes involved at once, and moves nothing if the limit is below two', () => {
    const held = { a: tens(6), b: tens(6), c: tens(2), d: tens(2) };
    const involved = (others: number) =>
      new Set(
        plan('container-balancer', seen(held, others)).flatMap((move) =>
          move.slice(move.indexOf(':') + 2).split(' → '),
        ),
      );
    expect([5, 6, 11, 16].map((others) => involved(others).size)).toEqual([0, 2, 3, 4]);
  });

  it('counts moves in flight', () => {
    const before = seen({ a: tens(7), b: tens(6), c: tens(1), d: tens(2) }, 6);
    const partitions = before.partitions.map((each) =>
      each.number === 0 ? { ...each, joining: ['c'], leaving: 'a' } : each,
    );
    expect(new Set(plan('container-balancer', { ...before, partitions }).map((move) => move.slice(3)))).toEqual(
      new Set(['a → c']),
    );
    expect(plan('container-balancer', { ...before, partitions }, { maxBytesLeaving: 19 })).toEqual([]);
    expect(plan('container-balancer', { ...before, partitions }, { maxBytesEntering: 20 })).toEqual(['6: a → c']);
  });

  it('says why it moves nothing', () => {
    expect(whyNone('container-balancer', seen({ full: tens(6), empty: tens(2) }, 7))[0]).toBe(
      'a move involves two nodes, and 20 % of 9 (maxInvolvedPercent) is less',
    );
    expect(whyNone('container-balancer', seen({ full: tens(6) }, 11))).toEqual(
      expect.arrayContaining([
        'data moves only from nodes that are more than 10 points above the mean utilisation, 41.7 %, to nodes that are as far below it, and no node is so far below it',
        'full: partitions fill 60.0 % of it, 18.3 points above the mean',
      ]),
    );
    expect(whyNone('container-balancer', seen({}, 10))[0]).toBe(
      'every node is within 10 points of the mean utilisation, 40.0 %',
    );
  });
});

describe('watermarks', () => {
  it('clear a disk over the high one, into none over the low one', () => {
    const nodes = [node('full'), node('some'), node('most')];
    const seen = view(nodes, { full: [23, 23, 23, 23], some: [30, 30, 5, 5], most: [40, 40, 2, 2] });
    // All have four replicas; only the disk counts.
    expect(plan('watermarks', seen)).toEqual([]);
    const tight = { low: 0.95, high: 0.9 };
    expect(() => plan('watermarks', seen, tight)).toThrow('at most high');
    const room = view(nodes, { full: [23, 23, 23, 23], some: [20, 20, 5, 5], most: [40, 20, 1, 1] });
    expect(plan('watermarks', room)).toEqual(['0: full → some']);
    // A disk below the low watermark may be filled beyond it, but not beyond the high one.
    const close = view(nodes, { full: [23, 23, 23, 23], some: [30, 26, 5, 5], most: [40, 40, 2, 2] });
    expect(plan('watermarks', close)).toEqual(['0: full → some']);
  });

  it('even out the number of replicas below them, whatever their size, and take the last that may go', () => {
    expect(plan('watermarks', view([node('many'), node('big')], { many: [1, 2, 3, 25], big: [70] }))).toEqual([
      '2: many → big',
    ]);
  });

  it('ask for more between two nodes than the largest partition weighs', () => {
    const seen = view([node('many'), node('few')], { many: [1, 1, 1, 40], few: [1, 1] });
    expect(plan('watermarks', seen)).toHaveLength(1);
    // They are 2 replicas and 41 bytes apart, and the largest partition is one replica of 40 bytes.
    expect(plan('watermarks', seen, { diskFactor: 1 })).toEqual(['3: many → few']);
    expect(plan('watermarks', seen, { diskFactor: 1, threshold: 1.1 })).toEqual([]);
  });

  it('leave large disks fuller, for so many free bytes are enough', () => {
    const nodes = [node('full'), node('some')];
    const seen = view(nodes, { full: [23, 23, 23, 23], some: [1, 1, 1, 1] });
    expect(plan('watermarks', seen, { highHeadroomBytes: 9 })).toEqual(['0: full → some']);
    expect(plan('watermarks', seen, { highHeadroomBytes: 8 })).toEqual([]);
  });
});

describe('greedy-exceptions', () => {
  it('undoes an exception before it makes one', () => {
    const seen = view([node('full'), node('a'), node('b')], { full: tens(5), a: [], b: tens(2) });
    const partitions = seen.partitions.map((each) => (each.number === 3 ? { ...each, target: ['b'] } : each));
    const choose = (of: RebalanceView) => plan('greedy-exceptions', of, { maxDeviation: 1, maxChanges: 1 });
    expect(choose(seen)).toEqual(['0: full → a']);
    expect(choose({ ...seen, partitions })).toEqual(['3: full → b']);
  });
});

describe('goals', () => {
  it('meets a hard one at the expense of a soft one, not the other way round', () => {
    const nodes = [node('full'), node('other')];
    // The number of replicas is even; the disk is not within capacity.
    expect(plan('goals', view(nodes, { full: [50, 45], other: [1, 1] }))).toEqual(['0: full → other']);
    // Evening out the number of replicas would fill the other disk over capacity.
    expect(plan('goals', view(nodes, { full: [15, 15, 15, 15, 15], other: [70] }))).toEqual([]);
  });

  it('even out the number of replicas by the smallest, and disks by the largest that fit', () => {
    const nodes = [node('full'), node('other')];
    expect(plan('goals', view(nodes, { full: [9, 1, 8, 7, 6], other: [30] }), { diskBalance: 9 })).toEqual([
      '1: full → other',
    ]);
    // Both have three replicas, and the mean is 30 bytes: 12 of 45 can go, 20 can't.
    const seen = view([...nodes, node('third')], { full: [20, 12, 13], other: [5, 5, 5], third: [10, 10, 10] });
    expect(plan('goals', seen, { replicaBalance: 2 })).toEqual(['2: full → other']);
  });

  it('give replicas to new nodes alone, as long as there are any', () => {
    const nodes = [node('full'), node('old'), node('new', { membership: 'joining' })];
    const moves = plan('goals', view(nodes, { full: tens(6), old: tens(3), new: [] }));
    expect(moves.length).toBeGreaterThan(0);
    expect(moves.every((move) => move.endsWith('new'))).toBe(true);
  });

  it('bring zones apart first', () => {
    const nodes = [node('a', { zone: 'x' }), node('b', { zone: 'x' }), node('c', { zone: 'y' })];
    const one = { number: 0, joining: [], target: [], bytes: 1, movedMs: Number.NEGATIVE_INFINITY };
    const seen = { nowMs: 0, replication: 2, nodes, partitions: [{ ...one, replicas: ['a', 'b'] }] };
    expect(plan('goals', seen)).toEqual(['0: a → c']);
  });
});

describe('weighted-move', () => {
  it('takes the move that relieves the fullest node most, within its budget of churn', () => {
    // Of 95 the largest would leave one node with 80, the second largest 75.
    const seen = view([node('full'), node('some')], { full: [5, 70, 20], some: [10] });
    const bytes = { by: 'bytes', churn: 0.25, splitFactor: 1 };
    expect(plan('weighted-move', seen, bytes)).toEqual(['2: full → some']);
    expect(plan('weighted-move', seen, { ...bytes, churn: 0.1 })).toEqual([]);
    const partitions = seen.partitions.map((each) => (each.number === 0 ? { ...each, joining: ['some'] } : each));
    expect(plan('weighted-move', { ...seen, partitions }, bytes)).toEqual([]);
  });
});

/** The rule by which a rebalancer moves nothing here, then a line for each node. */
function whyNone(name: string, seen: RebalanceView, options?: Record<string, number | string>): string[] {
  expect(plan(name, seen, options)).toEqual([]);
  const { rule, nodes } = createRebalancer(name, options).whyNone?.(seen) ?? { rule: '', nodes: [] };
  return [rule, ...nodes.map(({ node: id, why }) => `${id}: ${why}`)];
}

describe('why nothing moves', () => {
  const pair = [node('full'), node('empty')];

  it('is a limit on the number of replicas, whatever they weigh', () => {
    const seen = view(pair, { full: [20, 20, 20, 20], empty: [] });
    expect(whyNone('greedy-exceptions', seen)).toEqual([
      'every node is within 5 replicas of its share (maxDeviation), and bytes do not count',
      'full: 4 replicas, 2.0 more than its share; 2.00 × its share of the data',
      'empty: 0 replicas, 2.0 fewer than its share; 0.00 × its share of the data',
    ]);
  });

  it('is that all disks are over the low watermark', () => {
    const seen = view(pair, { full: [90, 5], empty: [87] });
    const marks = { lowHeadroomBytes: 1_000, highHeadroomBytes: 1_000 };
    expect(whyNone('watermarks', seen, marks)).toEqual([
      'no node may take a partition, because all disks are over the low watermark',
      'full: 95.0 % used, over the high watermark (90.0 %): takes nothing; holds 2 partitions, 95.0 % of the disk',
      'empty: 87.0 % used, over the low watermark (85.0 %): takes nothing; holds 1 partition, 87.0 % of the disk',
    ]);
  });

  it('is that old data never moves', () => {
    const [rule, , joined] = whyNone('power-of-two', view(pair, { full: tens(5), empty: [] }));
    expect(rule).toMatch(/^this rebalancer never moves old data/);
    expect(joined).toBe('empty: 0.0 % full; keeps its replicas (0), and is given only what is new');
  });

  it('is a threshold in points of capacity', () => {
    expect(whyNone('threshold', view(pair, { full: tens(2), empty: [] }))).toEqual([
      'the disks are only 10 % full (cluster.stored), so even an empty one is within 10 points of the mean (thresholdPercent)',
      'full: partitions fill 20.0 % of it, 10.0 points above the mean',
      'empty: partitions fill 0.0 % of it, 10.0 points below the mean',
    ]);
    const [rule] = whyNone('threshold', view(pair, { full: [60], empty: [] }));
    expect(rule).toMatch(/^2 nodes are not within .* no partition is small enough/);
  });
});

it.each([
  ['threshold', { maxBytesPerNode: 1e10 }],
  ['container-balancer', { maxBytesEntering: 1e10 }],
])('%s moves a replica that is larger than its default caps, but obeys %j', (name, cap) => {
  const nodes = [...'abcdefghij'].map((id) => node(id, { capacityBytes: 2e13 }));
  const held = nodes.map(({ id }, at) => [id, Array<number>([16, 0][at] ?? 8).fill(1e12)]);
  const seen = view(nodes, Object.fromEntries(held));
  expect([plan(name, seen).length, plan(name, seen, cap).length]).toEqual([1, 0]);
});

describe.each(['host', 'rack'] as const)('within one zone, replicas stay on their own %s', (domain) => {
  it.each([...rebalancers.keys()])('under %s', (name) => {
    for (const membership of ['active', 'draining'] as const) {
      // The emptiest node is beside the other replica of every partition of a1.
      const nodes = ['a1', 'a2', 'b1', 'b2'].map((id) =>
        node(id, { [domain]: id[0], ...(id === 'a1' && { membership }) }),
      );
      const single = view(nodes, { a1: tens(6), a2: tens(2) });
      const partitions = single.partitions.map((each) => ({
        ...each,
        replicas: [...each.replicas, 'b1'],
        target: ['a2', 'b1'],
      }));
      const moves = plan(name, { ...single, replication: 2, partitions });
      expect(moves.filter((move) => /a. → b|b. → a/.test(move))).toEqual([]);
      if (membership === 'draining' && name !== 'none') expect(moves).toContain('0: a1 → a2');
    }
  });
});

it('hot-keys copies a hot key to the larger of two idle nodes', () => {
  const seen = view([node('hot'), node('small', { weight: 0.1 }), node('large')], { hot: [10] });
  const traffic = [{ requestsPerS: 100, topKeyPerS: 100, bytesPerS: 0, writtenBytesPerS: 0 }];
  const partitions = seen.partitions.map((partition) => ({ ...partition, traffic }));
  expect(plan('hot-keys', { ...seen, partitions })).toEqual(['0: hot → large']);
});
