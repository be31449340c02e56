import { lowestEnough } from '../../../base/bisection.ts';
import { sumOf } from '../../../base/collections.ts';
import { domainTree } from '../../../topology/domains.ts';
import { type Balancing, limitOn } from '../../../topology/systems.ts';
import {
  boundlessFill,
  type ListedCluster,
  type ListedMember,
  type PlacementOutcome,
  partitionsOf,
  remainingTree,
  replicasAt,
} from './cluster.ts';
import { type Bounds, type DiskShares, roomIn, waterFill } from './water-fill.ts';

/** Indices differ in their copies, so a zone may hold this much more than awareness allows for the stated number. */
const MAX_ZONE_EXCESS = 1.1;

type Watermarks = Extract<Balancing, { kind: 'even-counts' }>;

/**
 * Elasticsearch's rule: even counts of shards, on nodes below the low watermark. Shards that find no room there are
 * shown above it, so that the fills say by how much the data does not fit.
 */
export function placeEvenCounts(
  cluster: ListedCluster,
  watermarks: Watermarks,
  arrivingBytes: number,
): PlacementOutcome {
  const { members, replicas } = cluster;
  const tree = remainingTree(cluster);
  const whole = domainTree(members, cluster.levels, cluster.code.width);
  // An excluded node still counts for awareness, and a lost one does not.
  const zones = new Set(members.filter(({ targetState }) => targetState !== 'lost').map(({ zone }) => zone)).size;
  const perZone = mostInZone(cluster, zones);
  const held = heldByZone(members);
  const perNode = Math.ceil(partitionsOf(cluster));
  const hasNewZone = zones > [...held.values()].filter((count) => count > 0).length;
  /** @param stuck - Of the shards above the high watermark or beyond awareness, the share that finds no other place. */
  const boundsAt = (beyondLimit: number, kept?: DiskShares<ListedMember>, stuck = 1): Bounds<ListedMember> => ({
    claimOf(member) {
      const evicted = Math.max(0, member.held - replicasAt(member, highOn(member, watermarks), arrivingBytes));
      const below = Math.min(perNode, admittedTo(member, watermarks, arrivingBytes, beyondLimit));
      const room = Math.max(member.held - Math.ceil((1 - stuck) * evicted), below);
      return { weight: member.weight, keeps: kept?.get(member) ?? 0, room };
    },
    ceilingOf(domain) {
      if (domain === tree || domain === whole) return replicas;
      const excess = Math.max(0, (held.get(domain.disks[0]?.zone ?? '') ?? 0) - perZone);
      return perZone + (hasNewZone ? Math.floor(stuck * excess) : excess);
    },
  });
  const fitting = roomIn(tree, boundsAt(0));
  if (fitting === replicas) {
    const isEnough = (stuck: number) => roomIn(tree, boundsAt(0, undefined, stuck)) === replicas;
    return {
      shares: waterFill(tree, replicas, boundsAt(0, undefined, isEnough(0) ? 0 : lowestEnough(0, 1, isEnough))),
    };
  }
  const below = waterFill(tree, fitting, boundsAt(0));
  const boundless = boundlessFill(cluster, arrivingBytes);
  const placeable = roomIn(tree, boundsAt(boundless));
  const holdsAll = (beyondLimit: number) => roomIn(tree, boundsAt(beyondLimit)) >= placeable;
  const shares = waterFill(tree, placeable, boundsAt(lowestEnough(0, boundless, holdsAll), below));
  if (placeable === replicas) return { shares };
  // Each shard is allocated by itself, so those that have a place move, and only the others stay behind.
  const withStranded = waterFill(whole, replicas, {
    ...boundsAt(0),
    claimOf: (member) => ({ weight: 1, keeps: shares.get(member) ?? 0, room: shares.get(member) ?? member.held }),
  });
  return { shares: withStranded, refusal: { tooFew: 'nodes-in-zones', zones } };
}

/**
 * The shards that a node can come to hold. The low watermark is tested before a shard arrives, and the high one after.
 * Source: `canAllocate` of `DiskThresholdDecider`.
 */
export function admittedTo(
  member: ListedMember,
  watermarks: Watermarks,
  arrivingBytes: number,
  beyondLimit = 0,
): number {
  const belowLow = replicasAt(member, member.limit + beyondLimit, arrivingBytes);
  const isAbove = member.storedBytes + member.otherBytes > (member.limit + beyondLimit) * member.capacityBytes;
  if (isAbove || watermarks.isStrict) return belowLow;
  return Math.min(belowLow + 1, replicasAt(member, highOn(member, watermarks) + beyondLimit, arrivingBytes));
}

function highOn({ limit, capacityBytes }: ListedMember, { highWatermark }: Watermarks): number {
  return Math.max(limit, limitOn(highWatermark, capacityBytes));
}

/** Whether the listed shards lie as allocation awareness would have put them. */
export function keepsZonesApart(cluster: ListedCluster): boolean {
  const counts = [...heldByZone(cluster.members).values()].filter((count) => count > 0);
  return counts.every((count) => count <= MAX_ZONE_EXCESS * mostInZone(cluster, counts.length));
}

/** Awareness lets a zone have its even number of a shard's copies, rounded up. */
function mostInZone(cluster: ListedCluster, zones: number): number {
  return Math.ceil(Math.ceil(cluster.code.width / zones) * partitionsOf(cluster));
}

function heldByZone(members: readonly ListedMember[]): ReadonlyMap<string, number> {
  const zones = Map.groupBy(members, ({ zone }) => zone);
  return new Map(Array.from(zones, ([zone, own]) => [zone, sumOf(own, ({ held }) => held)]));
}
