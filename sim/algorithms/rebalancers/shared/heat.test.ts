import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../host.ts';
import type { RebalanceNode, RebalancePartition, RebalanceView } from '../rebalancer.ts';
import { createRebalancer } from '../registry.ts';

/** Tests the load-based rebalancers on tiny clusters. */

type Served = Readonly<Record<NodeId, number>>;

/**
 * Nodes a to d, and e if it is named, each in a zone of its own. `partitions`: owners in order, with the requests per
 * second that each serves.
 */
function view(partitions: readonly Served[], more: Partial<RebalancePartition> = {}): RebalanceView {
  const ids = partitions.some((served) => 'e' in served) ? ['a', 'b', 'c', 'd', 'e'] : ['a', 'b', 'c', 'd'];
  const nodes = ids.map((id): RebalanceNode => {
    const place = { id, zone: id, rack: 'r', host: id };
    return { ...place, weight: 1, membership: 'active', accepts: true, usedBytes: 0, capacityBytes: 1_000 };
  });
  return {
    nowMs: 0,
    replication: Object.keys(partitions[0] ?? {}).length,
    nodes,
    partitions: partitions.map((served, number) => ({
      number,
      replicas: Object.keys(served),
      joining: [],
      target: Object.keys(served),
      bytes: 10,
      movedMs: Number.NEGATIVE_INFINITY,
      traffic: Object.values(served).map((requestsPerS) => ({
        requestsPerS,
        bytesPerS: 0,
        writtenBytesPerS: 0,
        topKeyPerS: 0,
      })),
      ...more,
    })),
  };
}

function ask(name: string, seen: RebalanceView, options: Record<string, unknown> = {}) {
  const rebalancer = createRebalancer(name, options);
  const moves = rebalancer.plan(seen).map(({ partition, from, to }) => `${partition}: ${from} → ${to}`);
  const serving = (rebalancer.serve?.(seen) ?? []).map(({ kind, partition, node }) => `${partition}: ${kind} ${node}`);
  return { moves, serving };
}

/** One range that may move, among others that may not and serve the rest of what each node does. */
function asOneRange(holder: string, lease: Served, all: Served): RebalanceView {
  const rest = Object.entries(all).map(([id, perS]) => ({ [id]: perS - (id === holder ? (lease[id] ?? 0) : 0) }));
  const seen = view([lease, ...rest]);
  const partitions = seen.partitions.map((each) => (each.number === 0 ? each : { ...each, joining: ['elsewhere'] }));
  return { ...seen, partitions };
}

describe('leaseholders', () => {
  it('gives leases away first, the hottest that helps to the least loaded other replica', () => {
    // The mean is 70, and 10 more are allowed.
    const others = [
      { a: 70, c: 0 },
      { b: 80, d: 0 },
      { c: 70, a: 0 },
    ];
    expect(ask('leaseholders', view([{ a: 60, d: 0 }, ...others]))).toEqual({ moves: [], serving: ['0: prefer d'] });
    // Neither b nor c can take any more: only a copy helps.
    expect(ask('leaseholders', view([{ a: 60, b: 0 }, ...others]))).toEqual({ moves: ['1: a → d'], serving: [] });
  });

  // CockroachDB's TestChooseLeaseToTransfer (24.3): stores a to e serve 1500, 1300, 1000, 900 and 500 requests per
  // second.
  it.each([
    { owners: 'a', served: 100, to: '' },
    { owners: 'ab', served: 100, to: '' },
    { owners: 'ab', served: 1_000, to: '' },
    { owners: 'ad', served: 100, to: 'd' },
    { owners: 'ae', served: 100, to: 'e' },
    { owners: 'ea', served: 100, to: '' },
    { owners: 'ac', served: 200, to: 'c' },
    { owners: 'ad', served: 200, to: 'd' },
    { owners: 'ab', served: 500, to: '' },
    { owners: 'ac', served: 500, to: '' },
    { owners: 'ad', served: 500, to: '' },
    { owners: 'ae', served: 500, to: 'e' },
    { owners: 'ae', served: 800, to: 'e' },
    { owners: 'ade', served: 800, to: 'e' },
    { owners: 'acde', served: 750, to: 'e' },
    { owners: 'ad', served: 7.5, to: 'd' },
    { owners: 'ad', served: 6.5, to: '' },
    { owners: 'abcd', served: 1_500, to: '' },
    { owners: 'abcde', served: 1_500, to: '' },
  ])('hands a lease with $served requests per second on $owners to "$to"', ({ owners, served, to }) => {
    const [holder = '', ...others] = owners;
    const lease = { [holder]: served, ...Object.fromEntries(others.map((id) => [id, 0])) };
    const rest = { a: 1_500, b: 1_300, c: 1_000, d: 900, e: 500 };
    const seen = asOneRange(holder, lease, rest);
    expect(ask('leaseholders', seen, { leastDifferencePerS: 100 }).serving).toEqual(
      to === '' ? [] : [`0: prefer ${to}`],
    );
  });

  // Its TestChooseRangeToRebalanceOffHotNodes, but for a range that is too hot for any store.
  it.each([
    { owners: 'abc', served: 5_000, threshold: 0.25, to: 'e' },
    { owners: 'abc', served: 5_000, threshold: 0.8, to: 'e' },
    { owners: 'abc', served: 5_000, threshold: 2, to: '' },
    { owners: 'd', served: 100, threshold: 0.01, to: '' },
  ])('moves a range with $served requests per second from $owners to "$to" at a threshold of $threshold', (range) => {
    const { owners, served, threshold, to } = range;
    const [holder = '', ...others] = owners;
    const lease = { [holder]: served, ...Object.fromEntries(others.map((id) => [id, 0])) };
    const seen = asOneRange(holder, lease, { a: 12_000, b: 10_000, c: 8_000, d: 200, e: 100 });
    const { moves } = ask('leaseholders', seen, { leastDifferencePerS: 100, threshold });
    expect(moves).toEqual(to === '' ? [] : [`0: ${holder} → ${to}`]);
  });

  it('gives a new node replicas until it has two fewer than the mean, though all of them are asked for', () => {
    const served = Array.from({ length: 24 }, (_, at) => ({ [['a', 'b', 'c'][at % 3] ?? '']: 1 }));
    const { moves } = ask('leaseholders', view(served));
    expect(moves).toHaveLength(4);
    expect(moves.every((move) => move.endsWith('d'))).toBe(true);
  });

  it('leaves a lease alone that has moved lately', () => {
    const served = [
      { a: 60, d: 0 },
      { a: 70, c: 0 },
      { b: 80, d: 0 },
      { c: 70, a: 0 },
    ];
    expect(ask('leaseholders', view(served, { movedMs: -5_000 })).serving).toEqual([]);
    expect(ask('leaseholders', view(served, { movedMs: -10_000 })).serving).toEqual(['0: prefer d']);
  });
});

describe('goals', () => {
  it('have reads prefer other replicas before any of them moves', () => {
    // The mean is 60, so the bounds are 54.6 and 65.4.
    const served = [
      { a: 60, b: 0 },
      { a: 60, b: 0 },
      { c: 60, d: 0 },
      { d: 60, c: 0 },
    ];
    expect(ask('goals', view(served))).toEqual({ moves: [], serving: ['0: prefer b'] });
  });

  it('move replicas where reads prefer none', () => {
    const served = [{ a: 40 }, { a: 40 }, { b: 40 }, { c: 40 }, { d: 0 }];
    expect(ask('goals', view(served), { replicaBalance: 3, diskBalance: 3 })).toEqual({
      moves: ['0: a → d'],
      serving: [],
    });
  });

  it('leave an idle cluster alone', () => {
    const served = [{ a: 4 }, { a: 4 }, { b: 4 }, { c: 4 }, { d: 0 }];
    expect(ask('goals', view(served), { replicaBalance: 3, diskBalance: 3 }).moves).toEqual([]);
  });
});

describe('heat-split', () => {
  it('splits a range that is too hot to move as one, where its heat halves', () => {
    const range = [{ a: 30 }, { a: 30 }, { a: 20 }, { a: 40 }];
    // The mean is 45, so the limit is 54.
    expect(ask('heat-split', view([...range, { b: 20 }, { c: 20 }, { d: 20 }])).moves).toEqual([
      '0: a → b',
      '2: a → c',
      '1: a → d',
    ]);
  });

  it('leaves a partition where it is that would be as hot anywhere', () => {
    expect(ask('heat-split', view([{ a: 120 }, { b: 20 }, { c: 20 }, { d: 20 }])).moves).toEqual([]);
  });
});

describe('weighted-move', () => {
  it('splits a hot slice and moves the half that relieves most', () => {
    const served = [{ a: 30 }, { a: 30 }, { a: 30 }, { a: 30 }, { b: 20 }, { c: 20 }, { d: 20 }];
    const whole = { churn: 1, splitFactor: 100 };
    expect(ask('weighted-move', view(served), whole).moves).toEqual([]);
    expect(ask('weighted-move', view(served), { churn: 0.3 }).moves).toEqual(['0: a → b', '1: a → b']);
  });

  it('picks the next best target if a return is barred', () => {
    const seen = view([{ a: 50 }, { a: 45 }, { b: 10 }, { c: 35 }, { d: 40 }]);
    expect(ask('weighted-move', seen, { churn: 0.2 }).moves).toEqual(['1: a → b']);
    const partitions = seen.partitions.map((each) => (each.number === 1 ? { ...each, barredFrom: 'b' } : each));
    expect(ask('weighted-move', { ...seen, partitions }, { churn: 0.2 }).moves).toEqual(['0: a → b']);
  });

  it('merges cold neighbours where there are more slices than it wants', () => {
    const served = [{ a: 40 }, { b: 40 }, { c: 37 }, { d: 37 }, { c: 1 }, { d: 1 }];
    const options = { mergeChurn: 0.2, leastGain: 0.1 };
    expect(ask('weighted-move', view(served), options).moves).toEqual([]);
    expect(ask('weighted-move', view(served), { ...options, mergeAbove: 1 }).moves).toEqual(['5: d → c']);
  });
});

describe('hot-keys', () => {
  const hot = (topKeyPerS: number, readers?: readonly NodeId[]) => {
    const seen = view([
      { a: 60, b: 60 },
      { b: 5, c: 5 },
    ]);
    const [first, second] = seen.partitions;
    if (first === undefined || second === undefined) throw new Error('no partitions');
    const traffic = [...first.replicas, ...(readers ?? [])].map(() => ({
      requestsPerS: 60,
      bytesPerS: 0,
      writtenBytesPerS: 0,
      topKeyPerS,
    }));
    return { ...seen, partitions: [{ ...first, traffic, readers }, second] };
  };

  it('copies the partition of a hot key to the least loaded node, and leaves one with many warm keys', () => {
    expect(ask('hot-keys', hot(50), { over: 'none' }).moves).toEqual(['0: a → d']);
    expect(ask('hot-keys', hot(2), { over: 'none' }).moves).toEqual([]);
  });

  it('takes the copies back, the last first, once the key is cold', () => {
    expect(ask('hot-keys', hot(50, ['d', 'c']), { over: 'none' }).serving).toEqual([]);
    expect(ask('hot-keys', hot(2, ['d', 'c']), { over: 'none' }).serving).toEqual(['0: retire c']);
  });

  it('leaves the replicas to another rebalancer, whose name it checks', () => {
    expect(() => ask('hot-keys', hot(2), { over: 'hot-keys' })).toThrow('options.over');
  });
});

describe('power-of-two', () => {
  it('re-places empty partitions, and moves no others', () => {
    const seen = view([{ a: 0 }, { a: 0 }, { a: 0 }]);
    expect(ask('power-of-two', seen).moves).toEqual([]);
    const [first, ...rest] = seen.partitions;
    const partitions = first === undefined ? [] : [{ ...first, bytes: 0 }, ...rest];
    expect(ask('power-of-two', { ...seen, partitions }).moves).toEqual([expect.stringMatching(/^0: a → [bcd]$/)]);
  });

  it('gives an empty node its chance of new data, not all of it', () => {
    const seen = view(Array.from({ length: 303 }, (_, at) => ({ [['a', 'b', 'c'][at % 3] ?? '']: 0 })));
    // Three partitions hold something, one on each node but d.
    const partitions = seen.partitions.map((partition, at) => ({ ...partition, bytes: at < 3 ? 10 : 0 }));
    const { moves } = ask('power-of-two', { ...seen, partitions });
    // Two draws from three, with replacement, find d for 5 partitions of 9; the deviation is 9.
    expect(moves.every((move) => move.endsWith('d'))).toBe(true);
    expect(Math.abs(moves.length - (300 * 5) / 9)).toBeLessThan(30);
    // This many draws reach every node.
    expect(ask('power-of-two', { ...seen, partitions }, { draws: 64 }).moves).toHaveLength(300);
  });
});
