import type { GoalActions } from './attempts.ts';
import type { GoalCluster, GoalNode, Replica } from './cluster.ts';

/** Compares nodes by the quantity that a goal balances. */
export interface BalanceMetric {
  of(member: GoalNode): number;
  hasRoom(member: GoalNode): boolean;
  hasSpare(member: GoalNode): boolean;
  /** On a tie, the node with the higher id gives first; by default the lower. */
  readonly lastGivesFirst?: true;
}

/**
 * Tries to move replicas of a node with too much, one by one, to all nodes with room, the emptiest first.
 *
 * @param attempt - Returns the node that has taken it, if any has.
 * @returns whether that was enough.
 */
export function give(
  cluster: GoalCluster,
  scale: BalanceMetric,
  replicas: readonly Replica[],
  attempt: (replica: Replica, takers: readonly GoalNode[]) => GoalNode | undefined,
  isEnough: () => boolean,
): boolean {
  const takers = () =>
    cluster.members
      .filter((each) => scale.hasRoom(each))
      .sort((a, b) => scale.of(a) - scale.of(b) || a.order - b.order);
  let candidates = takers();
  for (const replica of replicas) {
    if (attempt(replica, candidates) === undefined) continue;
    if (isEnough()) return true;
    candidates = takers();
  }
  return false;
}

/**
 * Fills an underloaded node from the fullest node, until another one is fuller.
 *
 * @returns whether that was enough.
 */
export function take(
  cluster: GoalCluster,
  scale: BalanceMetric,
  replicasOf: (giver: GoalNode) => readonly Replica[],
  attempt: (replica: Replica) => GoalNode | undefined,
  isEnough: () => boolean,
): boolean {
  const sign = scale.lastGivesFirst ? -1 : 1;
  const fullestFirst = (a: GoalNode, b: GoalNode) => scale.of(b) - scale.of(a) || sign * (a.order - b.order);
  const givers = cluster.members.filter((each) => scale.hasSpare(each)).sort(fullestFirst);
  for (let giver = givers.shift(); giver !== undefined; giver = givers.shift()) {
    for (const replica of replicasOf(giver)) {
      if (attempt(replica) === undefined) continue;
      if (isEnough()) return true;
      const [next] = givers;
      if (next === undefined || scale.of(giver) >= scale.of(next)) continue;
      givers.push(giver);
      givers.sort(fullestFirst);
      break;
    }
  }
  return false;
}

/**
 * Exchanges replicas of a node for those of others, if no single move helps. A node that has exchanged one is tried
 * again in its turn.
 *
 * @param own - What the node would give, as it is now.
 * @param theirs - What a partner might give for it.
 */
export function exchange(
  partners: readonly GoalNode[],
  compare: (a: GoalNode, b: GoalNode) => number,
  own: () => readonly Replica[],
  theirs: (partner: GoalNode) => readonly Replica[],
  attempts: GoalActions,
  isEnough: () => boolean,
): void {
  const queue = [...partners].sort(compare);
  let offered = own();
  /** Zones that no offered replica may enter. */
  const closed = new Set<string>();
  for (let partner = queue.shift(); partner !== undefined; partner = queue.shift()) {
    const { zone } = partner.node;
    if (closed.has(zone) || !offered.some((replica) => replica.keepsZones(partner))) {
      closed.add(zone);
      continue;
    }
    const others = theirs(partner);
    if (!offered.some((replica) => attempts.swap(replica, others) !== undefined)) continue;
    if (isEnough()) return;
    offered = own();
    closed.clear();
    queue.push(partner);
    queue.sort(compare);
  }
}

/** Replicas that this plan already moves come first, since they cost no extra copy; then by ascending rank. */
export function ranked(replicas: readonly Replica[], rank: (replica: Replica) => number): Replica[] {
  const stays = ({ member, origin }: Replica) => (member === origin ? 1 : 0);
  return [...replicas].sort((a, b) => stays(a) - stays(b) || rank(a) - rank(b));
}
