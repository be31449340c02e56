import seedrandom from 'seedrandom';
import { sumOf } from '../../../base/collections.ts';
import type { WeightedReplicaSet } from '../../../topology/replica-sets/holders.ts';
import {
  drawTokens,
  ownership,
  rangeBefore,
  replicasOn,
  type Token,
} from '../../../topology/replica-sets/token-ring.ts';
import { hasAllocatedTokens, withEvenJoiners } from './allocated-tokens.ts';
import type { ListedCluster, ListedMember, PlacementOutcome } from './cluster.ts';
import type { DiskShares } from './water-fill.ts';

/** The tokens of nodes that join a listed ring are drawn this often. */
const JOIN_DRAWS = 50;

/**
 * Cassandra's rule: the tokens of leaving nodes go, those of new nodes come, and each range lies where the new ring
 * puts it, however full a node is. Gives a placement for each ring that was tried.
 */
export function placeOnRings(cluster: ListedCluster): readonly PlacementOutcome[] {
  const { members } = cluster;
  const sets = cluster.sets();
  const isJoined = members.some(isNew);
  if (sets.kind !== 'layouts' || (!isJoined && members.every(({ targetState }) => targetState === 'stays')))
    return [{}];
  if (isJoined && hasAllocatedTokens(cluster))
    return sets.sample().map((ring) => ({ shares: withEvenJoiners(cluster, placeOnRing(cluster, ring, [])) }));
  const rings = sets.isListed && isJoined ? Array.from({ length: JOIN_DRAWS }, sets.sample).flat() : sets.sample();
  const random = seedrandom('new tokens');
  const tokensOf = (member: ListedMember, node: number) => {
    if (!sets.isListed || member.token === undefined) return drawTokens(member, node, random);
    // The ranges of a ring are counted from its last token on.
    const last = Math.max(...members.flatMap(({ held, token = 0 }) => (held > 0 ? token : [])));
    return [{ node, at: (member.token - last + 1) % 1 }];
  };
  return rings.map((ring) => {
    const joining = members.flatMap((member, node) => (isNew(member) ? tokensOf(member, node) : []));
    return { shares: placeOnRing(cluster, ring, joining) };
  });
}

function isNew({ held, targetState }: ListedMember): boolean {
  return held === 0 && targetState === 'stays';
}

function placeOnRing(
  cluster: ListedCluster,
  ring: readonly WeightedReplicaSet[],
  joining: readonly Token[],
): DiskShares<ListedMember> {
  const { members } = cluster;
  const { given, taken } = handovers(cluster, ring, joining);
  const owned = ownership(ring, members.length);
  const gives = ownership(given, members.length);
  const takes = ownership(taken, members.length);
  const kept = members.map(({ held, targetState }, node) =>
    targetState === 'stays' && held > 0 ? held * (1 - (gives[node] ?? 0) / (owned[node] || 1)) : 0,
  );
  const moving = cluster.replicas - sumOf(kept, (count) => count);
  const allTaken = takes.reduce((sum, share) => sum + share, 0);
  const staying = members.filter(({ targetState }) => targetState === 'stays').length;
  // If no range survives, the replicas that move are empty, and may lie anywhere.
  const partOf = (node: number) => (allTaken > 0 ? (takes[node] ?? 0) / allTaken : 1 / staying);
  const shares = members.map((member, node) => [member, (kept[node] ?? 0) + moving * partOf(node)] as const);
  return new Map(shares.filter(([{ targetState }]) => targetState === 'stays'));
}

/** For each stretch between two old or new tokens, the nodes that give it up, and those that get its data. */
function handovers(
  { members, code, copyElsewhere }: ListedCluster,
  ring: readonly WeightedReplicaSet[],
  joining: readonly Token[],
) {
  let at = 0;
  const listed = ring.map(({ nodes: [node = 0], share }) => {
    at += share;
    return { node, at };
  });
  const all = [...listed, ...joining].sort((a, b) => a.at - b.at);
  const remaining = all.filter(({ node }) => members[node]?.targetState === 'stays');
  const replicasAt = replicasOn(remaining, members, code.width);
  const given: WeightedReplicaSet[] = [];
  const taken: WeightedReplicaSet[] = [];
  const next = { listed: 0, remaining: 0 };
  for (const [position, token] of all.entries()) {
    const before = ring[next.listed % ring.length]?.nodes ?? [];
    const after = replicasAt(next.remaining);
    if (token === listed[next.listed]) next.listed++;
    if (token === remaining[next.remaining]) next.remaining++;
    if (after.every((node) => before.includes(node))) continue;
    const share = rangeBefore(all, position);
    given.push({ nodes: before.filter((node) => !after.includes(node)), share });
    if (copyElsewhere === 'whole' || before.some((node) => members[node]?.targetState !== 'lost'))
      taken.push({ nodes: after.filter((node) => !before.includes(node)), share });
  }
  return { given, taken };
}
