import { sumOf } from '../../../base/collections.ts';
import { overlapWith, type ReplicaOverlap } from '../../../topology/replica-sets/overlap.ts';
import type { Health, Undecided, UnseenCopies } from '../result.ts';
import { type ListedCluster, type ListedMember, partitionsOf } from './cluster.ts';
import { EPSILON } from './water-fill.ts';

/** A harm counts as certain if this share of the layouts that fit the listing have it. */
const MIN_SURE_CHANCE = 0.99;

const NO_OVERLAP: ReplicaOverlap = { partitions: 0, share: 0, chance: 0, isPossible: false };

export interface Losses {
  readonly health: Health;
  /** The share of all data that is lost. */
  readonly lostShare: number;
  /** The share of the lost members' data that can be rebuilt. */
  readonly survivingShare: number;
  readonly undecided?: Undecided | undefined;
}

/** How the lost members harm the partitions. Where the listing hides the layout, counts are means, rounded up. */
export function lossesOf(cluster: ListedCluster): Losses {
  const { code, writeQuorum, copyElsewhere } = cluster;
  const { width, losing } = overlapOf(cluster, ({ targetState }) => targetState === 'lost');
  const fatal = Math.max(1, width - code.dataShards + 1);
  const lost = copyElsewhere === 'whole' ? NO_OVERLAP : losing(fatal);
  const stopped = hasQuorumByHandoff(cluster) ? NO_OVERLAP : losing(Math.max(1, width - writeQuorum + 1));
  const whole = (partitions: number) => Math.max(0, Math.ceil(partitions - EPSILON));
  const copiesFrom = (least: number) => {
    const more = Array.from({ length: width - least }, (_, i) => losing(least + i + 1));
    return least * losing(least).share + sumOf(more, ({ share }) => share);
  };
  const worst = lost.isPossible ? lost : stopped;
  const unseen = unseenCopies(cluster, lost, fatal);
  const isOpen = unseen !== undefined || (worst.isPossible && worst.chance < MIN_SURE_CHANCE);
  const open: Undecided = unseen
    ? { about: 'loss', chance: lost.chance, unseen }
    : { about: lost.isPossible ? 'loss' : 'writes', chance: worst.chance };
  return {
    health: {
      degraded: whole(losing(1).partitions - lost.partitions),
      inactive: whole(stopped.partitions - lost.partitions),
      lost: whole(lost.partitions),
      unplaced: 0,
    },
    lostShare: lost.share,
    // Data that may survive needs room.
    survivingShare: lost.share > 0 && !unseen ? 1 - copiesFrom(fatal) / copiesFrom(1) : 1,
    undecided: isOpen ? open : undefined,
  };
}

/** Whether every write finds enough disks, its own or others. A disk without partitions is never a handoff. */
function hasQuorumByHandoff({ handsOff, members, writeQuorum }: ListedCluster): boolean {
  const live = members.filter(({ targetState, held }) => targetState !== 'lost' && held > 0);
  return handsOff === true && live.length >= writeQuorum;
}

/** The copies on which the loss of data turns, if the listing does not show them. */
function unseenCopies(cluster: ListedCluster, lost: ReplicaOverlap, fatal: number): UnseenCopies | undefined {
  if (cluster.copyElsewhere === 'unknown' && lost.isPossible) return 'elsewhere';
  if (cluster.mostMissing === 0) return undefined;
  const { losing } = overlapOf(cluster, ({ targetState, isUnlisted }) => targetState === 'lost' && !isUnlisted);
  const isLostAnyway = losing(fatal).chance >= MIN_SURE_CHANCE;
  return !isLostAnyway && losing(Math.max(1, fatal - cluster.mostMissing)).isPossible ? 'missing' : undefined;
}

function overlapOf(
  cluster: ListedCluster,
  isLost: (member: ListedMember) => boolean,
): { width: number; losing: (copies: number) => ReplicaOverlap } {
  const { members, code, slices } = cluster;
  const lost = new Set(members.flatMap((member, node) => (isLost(member) && member.held > 0 ? node : [])));
  if (lost.size > 1) return { width: cluster.sets().width, losing: overlapWith(cluster.sets(), lost) };
  // One member has one copy of each of its partitions, whatever the layout.
  const held = Math.min(
    partitionsOf(cluster),
    sumOf([...lost], (node) => members[node]?.held ?? 0),
  );
  const holding = (count: number) => ({
    partitions: count / slices,
    share: count / partitionsOf(cluster),
    chance: Number(count > 0),
    isPossible: count > 0,
  });
  return { width: code.width, losing: (copies) => holding(copies > 1 ? 0 : held) };
}
