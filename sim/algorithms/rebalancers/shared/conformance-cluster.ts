import * as fc from 'fast-check';
import type { Membership } from '../../cluster-map.ts';
import { createPlacement } from '../../placements/registry.ts';
import type { RebalanceNode, RebalancePartition, RebalanceView } from '../rebalancer.ts';
import { withUsage } from './test-cluster.ts';

const never = Number.NEGATIVE_INFINITY;
const rowNames = ['a', 'b', 'c', 'd'];

export interface ClusterKind {
  /** The balanced quantity: bytes (default) or replicas. For replicas, all test partitions have equal size. */
  readonly evens?: 'bytes' | 'replicas';
  /** Whether nodes may differ in weight (default). */
  readonly weights?: 'any' | 'equal';
}

/** A cluster in few numbers, for fast-check to draw and to shrink. */
export interface ClusterShape {
  readonly weights: readonly number[];
  readonly memberships: readonly Membership[];
  readonly down: readonly boolean[];
  /** By partition, the row of the owner in each zone. */
  readonly owners: readonly (readonly number[])[];
  readonly bytes: readonly number[];
  /** By partition, requests per second that each of its owners serves: few are hot. */
  readonly served: readonly (readonly number[])[];
}

/**
 * Nodes in rows of three zones: those of a row are alike, so that nothing hinders a spread by weight.
 *
 * @internal The package's declarations must not import fast-check, whose types a CommonJS project cannot load.
 */
export function arbitraryClusters(kind: ClusterKind, memberships: readonly Membership[]): fc.Arbitrary<ClusterShape> {
  const weight = kind.weights === 'equal' ? fc.constant(1) : fc.integer({ min: 1, max: 3 });
  const size = kind.evens === 'replicas' ? fc.constant(600) : fc.integer({ min: 0, max: 1_000 });
  const heat = fc.oneof({ arbitrary: fc.nat(20), weight: 5 }, { arbitrary: fc.nat(500), weight: 1 });
  return fc.record({
    weights: fc.array(weight, { minLength: 4, maxLength: 4 }),
    memberships: fc.array(fc.constantFrom(...memberships), { minLength: 3, maxLength: 3 }),
    down: fc.array(
      fc.nat(9).map((draw) => draw === 0),
      { minLength: 12, maxLength: 12 },
    ),
    owners: fc.array(fc.tuple(fc.nat(2), fc.nat(2), fc.nat(1)), { minLength: 24, maxLength: 24 }),
    bytes: fc.array(size, { minLength: 24, maxLength: 24 }),
    served: fc.array(fc.tuple(heat, heat, heat), { minLength: 24, maxLength: 24 }),
  });
}

function nodesOf({ weights, memberships, down }: ClusterShape): RebalanceNode[] {
  const capacity = 60_000 / weights.reduce((sum, weight) => sum + weight, 0);
  return rowNames.flatMap((row, at) =>
    [0, 1, 2].map((zone): RebalanceNode => {
      const membership = (at === 0 ? undefined : memberships[at - 1]) ?? 'active';
      const accepts = membership !== 'draining' && down[3 * at + zone] !== true;
      const weight = weights[at] ?? 1;
      const place = { id: `${row}${zone}`, zone: `zone-${zone}`, rack: 'rack', host: `${row}${zone}` };
      return { ...place, weight, membership, accepts, usedBytes: 0, capacityBytes: weight * capacity };
    }),
  );
}

export function viewOf(shape: ClusterShape): RebalanceView {
  const nodes = nodesOf(shape);
  const placement = createPlacement(
    'weighted-rendezvous',
    undefined,
    nodes.filter((node) => node.membership !== 'draining'),
  );
  const partitions = shape.owners.map((rows, number): RebalancePartition => {
    const replicas = rows.map((row, zone) => `${rowNames[row] ?? ''}${zone}`);
    const bytes = shape.bytes[number] ?? 0;
    const target = placement.replicas(number, 3).nodes;
    const served = shape.served[number] ?? [];
    // Writes go to every replica.
    const writtenBytesPerS = 500 * Math.min(...served);
    const traffic = served.map((requestsPerS) => {
      return { requestsPerS, bytesPerS: 1_000 * requestsPerS, writtenBytesPerS, topKeyPerS: requestsPerS / 2 };
    });
    return { number, replicas, joining: [], target, bytes, movedMs: never, traffic };
  });
  return withUsage({ nowMs: 100_000, replication: 3, nodes, partitions });
}

export function withSpareCapacity(view: RebalanceView): RebalanceView {
  return { ...view, nodes: view.nodes.map((node) => ({ ...node, capacityBytes: 10 * node.capacityBytes })) };
}

export function frozen<T>(value: T): T {
  if (typeof value === 'object' && value !== null) {
    Object.freeze(value);
    for (const part of Object.values(value)) frozen(part);
  }
  return value;
}
