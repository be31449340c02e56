import { lowestEnough } from '../../../base/bisection.ts';
import { sumOf } from '../../../base/collections.ts';
import type { Domain } from '../../../topology/domains.ts';
import type { Balancing } from '../../../topology/systems.ts';
import {
  type ListedCluster,
  type ListedMember,
  type PlacementOutcome,
  partitionsOf,
  remainingTree,
} from './cluster.ts';
import { type DiskShares, EPSILON, waterFill } from './water-fill.ts';

/**
 * Swift's rule: shares by weight, shifted towards an even spread as far as the overload allows. Source: the replica
 * plan of `RingBuilder` in Swift 2.30.
 */
export function placeByWeightThenSpread(
  cluster: ListedCluster,
  { overload, crush }: Extract<Balancing, { kind: 'weight-then-spread' }>,
): PlacementOutcome {
  const partitions = partitionsOf(cluster);
  const tree = remainingTree(cluster);
  const hosts = [...Map.groupBy(tree.disks, ({ host }) => host).values()];
  if (crush && hosts.length < cluster.code.width) return placeOneCopyOnEach(hosts, cluster);
  const weighted = waterFill(tree, cluster.replicas, {
    claimOf: ({ weight }) => ({ weight, keeps: 0, room: partitions }),
    ceilingOf: () => Infinity,
  });
  const spread = new Map(spreadOver(tree, cluster.replicas, weighted, partitions));
  const shifts = Array.from(weighted, ([disk, share]) => ({ disk, share, shift: (spread.get(disk) ?? 0) - share }));
  const neededOverload = shifts.reduce((most, { share, shift }) => Math.max(most, shift / share), 0);
  const way = neededOverload > overload ? overload / neededOverload : 1;
  return { shares: new Map(shifts.map(({ disk, share, shift }) => [disk, share + way * shift])) };
}

/** The copies for which no host is left stay on the members that leave. */
function placeOneCopyOnEach(hosts: readonly (readonly ListedMember[])[], cluster: ListedCluster): PlacementOutcome {
  const partitions = partitionsOf(cluster);
  const leaving = cluster.members.filter(({ targetState }) => targetState !== 'stays');
  const divide = (amount: number, members: readonly ListedMember[], by: 'weight' | 'held') => {
    const whole = sumOf(members, (member) => member[by]);
    return members.map(
      (member) => [member, whole > 0 ? (amount * member[by]) / whole : amount / members.length] as const,
    );
  };
  return {
    shares: new Map([
      ...hosts.flatMap((own) => divide(partitions, own, 'weight')),
      ...divide(cluster.replicas - hosts.length * partitions, leaving, 'held'),
    ]),
    refusal: { tooFew: 'hosts', found: hosts.length, needed: cluster.code.width },
  };
}

/** Divides an amount by weight, while each domain has its even number of copies, rounded up or down. */
function spreadOver(
  { disk, children }: Domain<ListedMember>,
  amount: number,
  weighted: DiskShares<ListedMember>,
  partitions: number,
): (readonly [ListedMember, number])[] {
  if (disk !== undefined) return [[disk, amount]];
  const parts = children.map((child) => {
    const room = child.disks.length * partitions;
    return {
      child,
      room,
      weight: sumOf(child.disks, (each) => weighted.get(each) ?? 0),
      floor: Math.min(room, Math.floor(child.evenCopies + EPSILON) * partitions),
      ceiling: Math.min(room, Math.ceil(child.evenCopies - EPSILON) * partitions),
    };
  });
  // If some domains have too few disks for their copies, the others take more than is even.
  const isShort = sumOf(parts, ({ ceiling }) => ceiling) < amount - EPSILON;
  const shareAt = (level: number, { weight, floor, ceiling, room }: (typeof parts)[number]) =>
    Math.min(isShort ? room : ceiling, Math.max(isShort ? ceiling : floor, level * weight));
  const topLevel = amount / parts.reduce((least, { weight }) => Math.min(least, weight), Infinity);
  const level = lowestEnough(0, topLevel, (tried) => sumOf(parts, (part) => shareAt(tried, part)) >= amount);
  return parts.flatMap((part) => spreadOver(part.child, shareAt(level, part), weighted, partitions));
}
