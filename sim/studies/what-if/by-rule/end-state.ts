import { median } from 'simple-statistics';
import { sumOf } from '../../../base/collections.ts';
import { domainTree } from '../../../topology/domains.ts';
import type { PlacementFailure } from '../result.ts';
import {
  type ListedCluster,
  type ListedMember,
  type PlacementOutcome,
  partitionsOf,
  replicaBytesOn,
} from './cluster.ts';
import { placeByCrush, type Wanted } from './crush-scatter.ts';
import { placeEvenCounts } from './even-counts.ts';
import { type Losses, lossesOf } from './health.ts';
import { placeLargestPartitions } from './largest-partitions.ts';
import { levelFills } from './level-fills.ts';
import { placeRandomBlocks } from './random-blocks.ts';
import { placeOnRings } from './token-ring.ts';
import { type DiskShares, wholeShares } from './water-fill.ts';
import { placeByWeightThenSpread } from './weight-then-spread.ts';

/** Where a change ends. What moves is the sum of the members' gains, which is the least that any store can move. */
export interface EndState extends Losses {
  /** Each member with the replicas and the store's bytes that it ends with. */
  readonly ends: ReadonlyMap<ListedMember, Pick<ListedMember, 'held' | 'storedBytes'>>;
  readonly shardsToMove: number;
  /** The mean size of the replicas that move. */
  readonly shardBytes: number;
  /** The part of the members' weights that the store can use, if it works that out. */
  readonly usableWeight?: number | undefined;
  /** Set if the rule has no place for all copies. */
  readonly refusal?: PlacementFailure;
}

const MAX_ROUNDS = 5;

type Rule = (arrivingBytes: number) => PlacementOutcome;

/**
 * Where a change may end: in one state, unless that turns on tokens or hashes that the listing does not show.
 *
 * @param goal - The fill to which the fullest members are relieved after the store's own rule, as a share of 1.
 */
export function possibleEnds(cluster: ListedCluster, goal?: number, wanted: Wanted = 'range'): readonly EndState[] {
  const losses = lossesOf(cluster);
  return rulesOf(cluster, wanted).map((rule) => endByRule(cluster, rule, losses, goal));
}

/** The end that is nearest to the median, both by its fullest member and by what moves. */
export function typicalEnd(ends: readonly EndState[]): EndState {
  const figures = [peakFillOf, ({ shardsToMove }: EndState) => shardsToMove].map((figureOf) => {
    const middle = median(ends.map(figureOf));
    return (end: EndState) => Math.abs(figureOf(end) - middle) / (middle || 1);
  });
  const distanceOf = (end: EndState) => sumOf(figures, (offBy) => offBy(end));
  return ends.reduce((a, b) => (distanceOf(b) < distanceOf(a) ? b : a));
}

export function endStateOf(cluster: ListedCluster): EndState {
  return typicalEnd(possibleEnds(cluster, undefined, 'typical'));
}

export function peakFillOf({ ends }: EndState): number {
  let peak = 0;
  for (const [{ targetState, otherBytes, capacityBytes }, { storedBytes }] of ends)
    if (targetState === 'stays') peak = Math.max(peak, (storedBytes + otherBytes) / capacityBytes);
  return peak;
}

function endByRule(cluster: ListedCluster, rule: Rule, losses: Losses, goal: number | undefined): EndState {
  const leaving = cluster.members.filter(({ targetState }) => targetState !== 'stays');
  const { health, survivingShare } = losses;
  const endWith = (arrivingBytes: number): EndState => {
    const { shares, refusal, usableWeight } = rule(arrivingBytes);
    const byRule = shares ? countsOf(cluster, shares) : new Map(cluster.members.map((member) => [member, member.held]));
    if (refusal) {
      const whole = (count: number) => Math.ceil(count / cluster.slices);
      const stranded = sumOf(leaving, (member) => byRule.get(member) ?? 0);
      const unplaced = Math.max(1, Math.min(whole(stranded), whole(partitionsOf(cluster)) - health.lost));
      return { ...moveTo(cluster, byRule, survivingShare), ...losses, health: { ...health, unplaced }, refusal };
    }
    const counts = goal === undefined ? byRule : countsOf(cluster, levelFills(cluster, byRule, goal, arrivingBytes));
    return { ...moveTo(cluster, counts, survivingShare), ...losses, usableWeight };
  };
  // How many replicas a member has room for depends on their size, and that on which members give them up.
  let arrivingBytes = survivingShare * replicaBytesOn(leaving) || replicaBytesOn(cluster.members);
  let end = endWith(arrivingBytes);
  for (let round = 1; round < MAX_ROUNDS && end.shardBytes > arrivingBytes + 1; round++) {
    arrivingBytes = end.shardBytes;
    end = endWith(arrivingBytes);
  }
  return end;
}

function rulesOf(cluster: ListedCluster, wanted: Wanted): readonly Rule[] {
  const { balancing, members, code } = cluster;
  const found = members.filter(({ targetState }) => targetState === 'stays').length;
  const tooFewNodes: PlacementOutcome | undefined =
    found < code.width ? { refusal: { tooFew: 'nodes', found, needed: code.width } } : undefined;
  switch (balancing.kind) {
    case 'largest-partitions':
      return [() => tooFewNodes ?? placeLargestPartitions(cluster, balancing.zoneRedundancy)];
    case 'weight-then-spread':
      if (tooFewNodes || !balancing.crush) return [() => tooFewNodes ?? placeByWeightThenSpread(cluster, balancing)];
      return placeByCrush(cluster, balancing, wanted).map((placement) => () => placement);
    case 'even-counts':
      return [(bytes) => ({ ...placeEvenCounts(cluster, balancing, bytes), ...tooFewNodes })];
    case 'random-blocks':
      return [(bytes) => tooFewNodes ?? placeRandomBlocks(cluster, bytes)];
    case 'token-ring':
      return (tooFewNodes ? [tooFewNodes] : placeOnRings(cluster)).map((placement) => () => placement);
  }
}

function countsOf(
  { members, levels, code, replicas }: ListedCluster,
  shares: DiskShares<ListedMember>,
): DiskShares<ListedMember> {
  const holders = members.filter((member) => shares.has(member));
  return wholeShares(domainTree(holders, levels, code.width), replicas, shares, ({ held }) => held);
}

/** @param survivingShare - The share of the lost members' data that can be rebuilt. */
function moveTo({ members }: ListedCluster, counts: DiskShares<ListedMember>, survivingShare: number) {
  const gainOf = (member: ListedMember) => (counts.get(member) ?? 0) - member.held;
  const givers = members.filter((member) => gainOf(member) < 0);
  const bytesGivenBy = (giver: ListedMember) => -gainOf(giver) * replicaBytesOn([giver]);
  const shards = sumOf(givers, (giver) => -gainOf(giver));
  const bytes = sumOf(givers, (giver) => bytesGivenBy(giver) * (giver.targetState === 'lost' ? survivingShare : 1));
  const shardBytes = Math.round(bytes / Math.max(1, shards));
  const ends = members.map((member) => {
    const gain = gainOf(member);
    const storedBytes = member.storedBytes + (gain < 0 ? -bytesGivenBy(member) : gain * shardBytes);
    return [member, { held: member.held + gain, storedBytes: Math.round(storedBytes) }] as const;
  });
  return { ends: new Map(ends), shardsToMove: shardBytes > 0 ? shards : 0, shardBytes };
}
