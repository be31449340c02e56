import { sumOf } from '../../../base/collections.ts';
import type { RandomStream } from '../../../host.ts';
import { seededStream } from '../../balancers/shared/seeded-stream.ts';
import { createPlacement } from '../../placements/registry.ts';
import { NAMINGS, type Start, times } from '../../traits/trait.ts';
import type { RebalanceNode, RebalancePartition, RebalanceView } from '../rebalancer.ts';
import { withUsage } from '../shared/test-cluster.ts';

export interface SceneNode extends Partial<Pick<RebalanceNode, 'weight' | 'zone' | 'rack' | 'host' | 'membership'>> {
  /** The weight by which it got its data: by default its own, and 0 for a node that is joining. */
  readonly holds?: number;
  /** The node's disk size, as a multiple of its share of the data; 2 by default. */
  readonly room?: number;
  readonly isDown?: true;
}

/** A cluster before the rebalancer is asked. */
export interface Scene {
  readonly nodes: readonly SceneNode[];
  readonly partitions?: number;
  /** A partition's size as a multiple of the usual; by default 0.6 to 1.4. */
  readonly size?: (draws: RandomStream) => number;
  /** How many times more requests the partitions of the first node get than their size suggests. */
  readonly heat?: number;
  /** The data was placed without regard to zones. */
  readonly ignoredZones?: true;
}

export interface RebalancerStart extends Start {
  /** Every partition has just moved, so a rebalancer may have to let it rest first. */
  readonly hasJustMoved?: true;
}

export const GB = 1e9;
export const REPLICATION = 3;
const NOW_MS = 3_600_000;

/** The nodes are in the order of the scene. */
export function viewOf(scene: Scene, start: RebalancerStart, seed: number): RebalanceView {
  const { nodes: wanted, partitions: count = 96, size, heat = 1, ignoredZones } = scene;
  const draws = seededStream(seed);
  const sizes = times(count, () => Math.round(10 * GB * (size?.(draws) ?? 0.6 + 0.8 * draws.next())));
  const staying = wanted.filter(({ membership }) => membership !== 'draining');
  const bytesPerWeight = (REPLICATION * sumOf(sizes, (bytes) => bytes)) / sumOf(staying, ({ weight = 1 }) => weight);
  const described = wanted.map(({ weight = 1, membership = 'active', room = 2, ...node }, position) => ({
    holds: node.holds ?? (membership === 'joining' ? 0 : weight),
    node: {
      id: NAMINGS.ports(start.firstNumber + position, seed),
      zone: node.zone ?? 'zone-0',
      rack: node.rack ?? 'rack-0',
      host: node.host ?? `host-${position}`,
      weight,
      membership,
      accepts: membership !== 'draining' && node.isDown !== true,
      usedBytes: 0,
      capacityBytes: Math.round(room * weight * bytesPerWeight),
    } satisfies RebalanceNode,
  }));
  const nodes = described.map(({ node }) => node);
  // A directory is even and moves the least, so whatever is uneven or needless is the scene's or the rebalancer's.
  const options = { partitions: count };
  const holders = described
    .filter(({ holds }) => holds > 0)
    .map(({ node, holds }) => ({ ...node, weight: holds, zone: ignoredZones ? '' : node.zone }));
  const before = createPlacement('directory', options, holders);
  const members = nodes.filter(({ membership }) => membership !== 'draining');
  const after = createPlacement('directory', options, members, before.table?.());
  const partitions = sizes.map((bytes, number): RebalancePartition => {
    const replicas = before.replicas(number, REPLICATION).nodes;
    const requestsPerS = (bytes / GB) * (replicas.some((id) => id === nodes[0]?.id) ? heat : 1);
    const traffic = { requestsPerS, bytesPerS: 1e4 * requestsPerS, writtenBytesPerS: 0, topKeyPerS: 0 };
    return {
      number,
      replicas,
      joining: [],
      target: after.replicas(number, REPLICATION).nodes,
      bytes,
      movedMs: start.hasJustMoved ? NOW_MS : Number.NEGATIVE_INFINITY,
      traffic: replicas.map(() => traffic),
    };
  });
  return withUsage({ nowMs: NOW_MS, replication: REPLICATION, nodes, partitions });
}
