import seedrandom from 'seedrandom';
import { itemAt, sumOf } from '../../../base/collections.ts';
import { pow } from '../../../base/math.ts';
import { domainsAt } from '../../../topology/domains.ts';
import type { Balancing, Level } from '../../../topology/systems.ts';
import {
  type ListedCluster,
  type ListedMember,
  type PlacementOutcome,
  partitionsOf,
  replicaBytesOn,
} from './cluster.ts';
import { type ExchangeGroup, emptier } from './crush-zero-weight.ts';
import type { DiskShares } from './water-fill.ts';
import { placeByWeightThenSpread } from './weight-then-spread.ts';
import { weightedChoice } from './weighted-draws.ts';

/**
 * Ceph's rule for disks that are marked out. Its balancer does nothing while PGs are degraded or many are misplaced,
 * so the other disks keep their shards. CRUSH draws a new disk for each displaced one, by weight alone. Disks of
 * weight 0 are emptied first, by a rule of their own.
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
  /** The share of its CRUSH weight that is on disks which are out. */
  readonly outShare: number;
  /** The shards of those disks, and the PGs of which it has no shard. */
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
  const hosts = Map.groupBy(members.filter(stays), ({ host }) => host);
  if (crush === undefined || hosts.size < code.width) return [placeByWeightThenSpread(cluster, balancing)];
  const start = crush.followsWeights
    ? sharesByWeight(cluster, balancing, new Set([...crush.out, ...crush.zeroWeight]))
    : new Map(members.map((member) => [member, member.held]));
  const displaced = sumOf([...start], ([member, shards]) => (stays(member) ? 0 : shards));
  if (displaced === 0) return [{ shares: start }];
  const random = seedrandom.alea('crush');
  const length = Math.max(DRAWS.typical, Math.min(DRAWS[wanted], MAX_DRAWN_SHARDS / (displaced + members.length)));
  const drawsOf = (pools: Pools) => {
    const draw = scatterer(cluster, start, new Set(crush.zeroWeight), pools, random);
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

/** The shares once all disks have filled by weight, before those that leave lose theirs. */
function sharesByWeight(
  cluster: ListedCluster,
  balancing: Parameters<typeof placeByCrush>[1],
  leaving: ReadonlySet<string>,
): DiskShares<ListedMember> {
  const formerWeightOf = formerWeights(cluster);
  const members = cluster.members.map(
    (member): ListedMember =>
      leaving.has(member.name) ? { ...member, weight: formerWeightOf(member), targetState: 'stays' } : member,
  );
  const { shares } = placeByWeightThenSpread({ ...cluster, members }, balancing);
  return new Map(cluster.members.map((member, i) => [member, shares?.get(itemAt(members, i)) ?? 0]));
}

/** A drained member has no weight, so it gets the one that the others have for their size. */
function formerWeights({ members }: ListedCluster): (member: ListedMember) => number {
  const holders = members.filter((member) => stays(member) && member.held > 0);
  const weightPerByte = sumOf(holders, ({ weight }) => weight) / sumOf(holders, ({ capacityBytes }) => capacityBytes);
  return ({ weight, capacityBytes }) => weight || capacityBytes * weightPerByte || 1;
}

/** Returns a function that draws one outcome, with the fill of its fullest disk. */
function scatterer(
  cluster: ListedCluster,
  start: DiskShares<ListedMember>,
  zeroWeight: ReadonlySet<string>,
  pools: Pools,
  random: () => number,
) {
  const { members, code } = cluster;
  const partitions = partitionsOf(cluster);
  const groups = exchangeGroups(members, pools.levels, code.width);
  const formerWeightOf = formerWeights(cluster);
  const crushWeightOf = (disk: ListedMember) => (stays(disk) || start.get(disk) ? formerWeightOf(disk) : 0);
  const isEmptied = (disk: ListedMember) => zeroWeight.has(disk.name) && crushWeightOf(disk) > 0;
  const drawEmptied = emptier(groups, { start, partitions, isEmptied, weightOf: crushWeightOf }, random);
  const bucketsOf = ({ domains, copies }: ExchangeGroup, held: DiskShares<ListedMember>) =>
    domains.map((all): Bucket => {
      const heldOn = (some: readonly ListedMember[]) => sumOf(some, (disk) => held.get(disk) ?? 0);
      const disks = all.filter((disk) => !isEmptied(disk));
      const staying = disks.filter(stays);
      return {
        staying,
        outShare: 1 - sumOf(staying, crushWeightOf) / sumOf(disks, crushWeightOf),
        displaced: heldOn(disks) - heldOn(staying),
        lacking: domains.length === copies ? 0 : Math.max(0, partitions - heldOn(disks)),
      };
    });
  const shardBytes = replicaBytesOn(members);
  return () => {
    const emptied = drawEmptied();
    const shares = new Map([...emptied].filter(([member]) => stays(member)));
    for (const buckets of groups.map((group) => bucketsOf(group, emptied)))
      for (const [{ staying }, arrivals] of drawBuckets(buckets, partitions, pools, random)) {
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
function exchangeGroups(disks: readonly ListedMember[], levels: readonly Level[], copies: number): ExchangeGroup[] {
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
      pullOf(bucket, codedShare) * (bucket === source ? 1 : Math.min(1, bucket.lacking * scale || 0));
    const chooser = () => {
      const open = live.filter((bucket) => Number(room.get(bucket)) > 0 && chanceOf(bucket) > 0);
      return open.length > 0 ? weightedChoice(open, chanceOf, random) : weightedChoice(live, weightOf, random);
    };
    // The first try is the one that found the disk which is now out.
    const staysChance = room.has(source) ? codedShare * (1 - pow(source.outShare, LEAF_TRIES - 1)) : 0;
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

/** A domain's CRUSH weight, times the chance that a shard finds a disk there. A copy has one try. */
function pullOf(bucket: Bucket, codedShare: number): number {
  const { outShare } = bucket;
  const codedGain = (1 - pow(outShare, LEAF_TRIES)) / (1 - outShare);
  return weightOf(bucket) * (1 + codedShare * (codedGain - 1));
}

function weightOf({ staying }: Bucket): number {
  return sumOf(staying, ({ weight }) => weight);
}

function stays({ targetState }: ListedMember): boolean {
  return targetState === 'stays';
}
