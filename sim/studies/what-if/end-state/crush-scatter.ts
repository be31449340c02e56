import seedrandom from 'seedrandom';
import { groupBy, itemAt, sumOf } from '../../../collections.ts';
import { pow } from '../../../math.ts';
import { domainsAt } from '../../../topology/domains.ts';
import type { Balancing, Level } from '../../../topology/systems.ts';
import {
  type ListedCluster,
  type ListedMember,
  type PlacementOutcome,
  partitionsOf,
  replicaBytesOn,
} from './cluster.ts';
import type { DiskShares } from './water-fill.ts';
import { placeByWeightThenSpread } from './weight-then-spread.ts';

/**
 * Ceph's rule for disks that are marked out. Its balancer does nothing while PGs are degraded or many are misplaced,
 * so the other disks keep their shards. CRUSH draws a new disk for each displaced one, by weight alone.
 */

/** Ceph's default rule for an erasure code tries the same failure domain this often (`set_chooseleaf_tries`). */
const LEAF_TRIES = 5;
const DRAWS = { range: 400, typical: 15 };
/** The range leaves out this share of the draws at each end, which lie far from the rest. */
const TAIL_SHARE = 0.01;
/** Bounds the work on a large cluster, whose fullest disk varies little. */
const MAX_DRAWN_SHARDS = 1_000_000;

export type Wanted = keyof typeof DRAWS;

/** What the tree does not show about the pools. */
interface Pools {
  /** The share of the data that is erasure-coded. */
  readonly codedShare: number;
  readonly levels: readonly Level[];
}

/** A failure domain, which holds each PG at most once. */
interface Bucket {
  readonly staying: readonly ListedMember[];
  /** All its shards, those of its disks that are out, and the PGs of which it has no shard. */
  readonly held: number;
  readonly displaced: number;
  readonly lacking: number;
}

/** A typical outcome, and for a range also those at its two ends. */
export function placeByCrush(
  cluster: ListedCluster,
  balancing: Extract<Balancing, { kind: 'weight-then-spread' }>,
  wanted: Wanted,
): readonly PlacementOutcome[] {
  const { members, levels, code } = cluster;
  const { crush } = balancing;
  const hosts = groupBy(members.filter(stays), ({ host }) => host);
  if (crush === undefined || hosts.size < code.width) return [placeByWeightThenSpread(cluster, balancing)];
  const start = crush.followsWeights
    ? sharesByWeight(cluster, balancing, new Set(crush.out))
    : new Map(members.map((member) => [member, member.held]));
  const displaced = sumOf([...start], ([member, shards]) => (stays(member) ? 0 : shards));
  if (displaced === 0) return [{ shares: start }];
  const random = seedrandom.alea('crush');
  const length = Math.max(DRAWS.typical, Math.min(DRAWS[wanted], MAX_DRAWN_SHARDS / (displaced + members.length)));
  const drawsOf = (pools: Pools) => {
    const draw = scatterer(cluster, start, pools, random);
    return Array.from({ length }, draw).sort((a, b) => a.peak - b.peak);
  };
  const usual = drawsOf({ codedShare: Number(code.striped), levels });
  const typical = itemAt(usual, usual.length >> 1);
  if (wanted === 'typical') return [typical];
  // The stated code is that of most data, so up to half may be in pools of the other kind, or kept apart only by hosts.
  const others = drawsOf({ codedShare: 0.5, levels: ['host'] });
  const all = [...usual, ...others].sort((a, b) => a.peak - b.peak);
  const tail = Math.floor(TAIL_SHARE * all.length);
  return [typical, itemAt(all, tail), itemAt(all, all.length - 1 - tail)];
}

/** The shares once all disks have filled by weight, before those that are out lose theirs. */
function sharesByWeight(
  cluster: ListedCluster,
  balancing: Parameters<typeof placeByCrush>[1],
  out: ReadonlySet<string>,
): DiskShares<ListedMember> {
  const holders = cluster.members.filter((member) => stays(member) && member.held > 0);
  const weightPerByte = sumOf(holders, ({ weight }) => weight) / sumOf(holders, ({ capacityBytes }) => capacityBytes);
  const members = cluster.members.map((member): ListedMember => {
    const weight = member.weight || member.capacityBytes * weightPerByte || 1;
    return out.has(member.name) ? { ...member, weight, targetState: 'stays' } : member;
  });
  const { shares } = placeByWeightThenSpread({ ...cluster, members }, balancing);
  return new Map(cluster.members.map((member, i) => [member, shares?.get(itemAt(members, i)) ?? 0]));
}

/** Returns a function that draws one outcome, with the fill of its fullest disk. */
function scatterer(cluster: ListedCluster, start: DiskShares<ListedMember>, pools: Pools, random: () => number) {
  const { members, code } = cluster;
  const heldOn = (disks: readonly ListedMember[]) => sumOf(disks, (disk) => start.get(disk) ?? 0);
  const groups = exchangeGroups(members, pools.levels, code.width).map(({ domains, copies }) =>
    domains.map((disks): Bucket => {
      const staying = disks.filter(stays);
      const lacking = domains.length === copies ? 0 : Math.max(0, partitionsOf(cluster) - heldOn(disks));
      return { staying, held: heldOn(disks), displaced: heldOn(disks) - heldOn(staying), lacking };
    }),
  );
  const shardBytes = replicaBytesOn(members);
  const kept = [...start].filter(([member]) => stays(member));
  return () => {
    const shares = new Map(kept);
    for (const buckets of groups)
      for (const [{ staying }, arrivals] of drawBuckets(buckets, partitionsOf(cluster), pools, random)) {
        const drawDisk = weightedChoice(staying, ({ weight }) => weight, random);
        for (const shards of arrivals) {
          const disk = drawDisk();
          shares.set(disk, (shares.get(disk) ?? 0) + shards);
        }
      }
    let peak = 0;
    for (const [{ held, storedBytes, otherBytes, capacityBytes }, shards] of shares)
      peak = Math.max(peak, (storedBytes + otherBytes + (shards - held) * shardBytes) / capacityBytes);
    return { shares, peak };
  };
}

/**
 * The failure domains between which shards can move. Zones or racks that each hold the same several copies, as in a
 * stretched cluster, keep theirs.
 */
function exchangeGroups(
  disks: readonly ListedMember[],
  levels: readonly Level[],
  copies: number,
): { readonly domains: readonly (readonly ListedMember[])[]; readonly copies: number }[] {
  const hostsIn = (own: readonly ListedMember[]) => new Set(own.filter(stays).map(({ host }) => host)).size;
  for (const depth of levels.keys()) {
    const domains = domainsAt(disks, levels.slice(0, depth + 1));
    if (domains.filter(hostsIn).length >= copies) return [{ domains, copies }];
    const each = copies / domains.length;
    if (Number.isInteger(each) && domains.every((own) => hostsIn(own) >= each))
      return domains.flatMap((own) => exchangeGroups(own, levels.slice(depth + 1), each));
  }
  return [{ domains: domainsAt(disks, ['host']), copies }];
}

/** Draws the failure domain of each displaced shard: its own, or one that lacks its PG. */
function drawBuckets(
  buckets: readonly Bucket[],
  partitions: number,
  { codedShare }: Pools,
  random: () => number,
): ReadonlyMap<Bucket, readonly number[]> {
  const live = buckets.filter(({ staying }) => staying.length > 0);
  const taken = new Map(live.map((bucket): [Bucket, number[]] => [bucket, []]));
  const room = new Map(live.map((bucket) => [bucket, bucket.lacking + bucket.displaced]));
  for (const source of buckets.filter(({ displaced }) => displaced > 0)) {
    // A PG that the source has is absent from more of the other domains than a PG that it lacks.
    const lackingElsewhere = sumOf(buckets, (bucket) => (bucket === source ? 0 : bucket.lacking));
    const scale = (lackingElsewhere + source.lacking) / (lackingElsewhere * partitions) || 0;
    const chanceOf = (bucket: Bucket) =>
      weightOf(bucket) * (bucket === source ? 1 : Math.min(1, bucket.lacking * scale || 0));
    const chooser = () => {
      const open = live.filter((bucket) => Number(room.get(bucket)) > 0 && chanceOf(bucket) > 0);
      return open.length > 0 ? weightedChoice(open, chanceOf, random) : weightedChoice(live, weightOf, random);
    };
    const staysChance = room.has(source) ? codedShare * (1 - pow(source.displaced / source.held, LEAF_TRIES)) : 0;
    let choose = chooser();
    for (let left = source.displaced; left > 0; left--) {
      const bucket = random() < staysChance ? source : choose();
      const shards = Math.min(1, left);
      taken.get(bucket)?.push(shards);
      room.set(bucket, Number(room.get(bucket)) - shards);
      if (Number(room.get(bucket)) <= 0) choose = chooser();
    }
  }
  return taken;
}

/** Returns a function that draws an item by its weight. */
function weightedChoice<Item>(items: readonly Item[], weigh: (item: Item) => number, random: () => number) {
  const weights = items.map(weigh);
  const highest = Math.max(...weights);
  return (): Item => {
    for (;;) {
      const i = Math.floor(random() * items.length);
      if (random() * highest <= itemAt(weights, i)) return itemAt(items, i);
    }
  };
}

function weightOf({ staying }: Bucket): number {
  return sumOf(staying, ({ weight }) => weight);
}

function stays({ targetState }: ListedMember): boolean {
  return targetState === 'stays';
}
