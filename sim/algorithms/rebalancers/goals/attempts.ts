import {
  type GoalCluster,
  type GoalNode,
  type GoalPartition,
  type GoalResource,
  ofLeaders,
  type Replica,
} from './cluster.ts';

/** An action of a goal: move a replica, transfer leadership, or swap two replicas. */
export type Action =
  | { readonly kind: 'move'; readonly replica: Replica; readonly from: GoalNode; readonly to: GoalNode }
  /** `replica` leads until now, the one on `to` from now on. */
  | { readonly kind: 'lead'; readonly replica: Replica; readonly from: GoalNode; readonly to: GoalNode }
  /** `other` comes back from `to`. */
  | {
      readonly kind: 'swap';
      readonly replica: Replica;
      readonly other: Replica;
      readonly from: GoalNode;
      readonly to: GoalNode;
    };

/** A goal or a rule that may refuse the actions of later goals. */
interface Constraint {
  /** Whether the action makes nothing worse. */
  accepts(action: Action): boolean;
}

/**
 * The net amount of a resource that an action moves from `from` to `to`. For a leader, all transferable load counts.
 */
export function flowOf(action: Action, resource: GoalResource): number {
  const load = action.replica.load[resource];
  if (action.kind === 'swap') return load - action.other.load[resource];
  return action.kind === 'move' || ofLeaders.has(resource) ? load : 0;
}

/**
 * Which of the two replicas of a swap has to move first, since they move one by one: the one that goes to the emptier
 * disk.
 */
export function firstOf({ replica, other, from, to }: Extract<Action, { kind: 'swap' }>): Replica {
  return to.usage('disk') <= from.usage('disk') ? replica : other;
}

/** One of several prioritized goals. It can veto the actions of later ones. */
export interface Goal extends Constraint {
  /** Brings the cluster closer to the goal, by actions that `attempts` lets through. */
  optimise(attempts: GoalActions): void;
  /** Whether the action serves the goal while it is optimised; the same as `accepts` if absent. */
  wants?(action: Action): boolean;
}

/** Conditions on actions beside the goals. */
export interface Rules extends Constraint {
  /** Whether the replica may be moved at all. */
  mayMove(replica: Replica): boolean;
  /** Whether leadership of the partition may be handed over. */
  mayHandOver(partition: GoalPartition): boolean;
}

/** Carries out actions that are possible, that the goal wants, and that all goals before it accept. */
export class GoalActions {
  readonly #cluster: GoalCluster;
  readonly #rules: Rules;
  readonly #goal: Goal;
  readonly #constraints: readonly Constraint[];
  readonly #onChanged: (replica: Replica) => void;

  /**
   * @param onChanged - Called with each replica that was moved or has become leader.
   */
  constructor(
    cluster: GoalCluster,
    rules: Rules,
    goal: Goal,
    earlier: readonly Goal[],
    onChanged: (replica: Replica) => void,
  ) {
    this.#cluster = cluster;
    this.#rules = rules;
    this.#goal = goal;
    this.#constraints = [...earlier, rules];
    this.#onChanged = onChanged;
  }

  /** @returns where the replica is now; undefined if it stays. */
  move(replica: Replica, candidates: readonly GoalNode[]): GoalNode | undefined {
    if (!this.#rules.mayMove(replica)) return undefined;
    const from = replica.member;
    const to = candidates.find((candidate) => {
      if (!this.#mayReceive(replica, candidate) || !isPossible(replica, candidate)) return false;
      const action: Action = { kind: 'move', replica, from, to: candidate };
      return this.#wants(action) && this.#isAccepted(action);
    });
    if (to !== undefined) this.#carryOut(replica, to);
    return to;
  }

  /**
   * @returns the node that leads the partition now in place of `leader`; undefined if nothing changed.
   */
  handOver(leader: Replica, candidates: readonly GoalNode[]): GoalNode | undefined {
    const { partition, member: from } = leader;
    if (!leader.leads || !this.#cluster.mayHandOver(partition) || !this.#rules.mayHandOver(partition)) return undefined;
    for (const to of candidates) {
      const newLeader = partition.on(to);
      if (newLeader === undefined || newLeader === leader || !this.#mayReceive(leader, to)) continue;
      const action: Action = { kind: 'lead', replica: leader, from, to };
      if (!this.#wants(action) || !this.#isAccepted(action)) continue;
      this.#cluster.lead(newLeader);
      this.#onChanged(newLeader);
      return to;
    }
    return undefined;
  }

  /** Exchanges the replica for one of `others`, all on one node. @returns which; undefined if it stays. */
  swap(replica: Replica, others: readonly Replica[]): Replica | undefined {
    const from = replica.member;
    const to = others[0]?.member;
    if (to === undefined || !this.#rules.mayMove(replica) || !isPossible(replica, to)) return undefined;
    for (const other of others) {
      if (!this.#maySwap(replica, other) || other.partition.on(from) !== undefined) continue;
      const action: Action = { kind: 'swap', replica, other, from, to };
      // The candidates are sorted, so the goal would reject all later ones too.
      if (!this.#wants(action)) return undefined;
      if (!isPossible(other, from) || !this.#rules.mayMove(other) || !this.#isAccepted(action)) continue;
      const isFirst = firstOf(action) === replica;
      if (isFirst) this.#carryOut(replica, to);
      this.#carryOut(other, from);
      if (!isFirst) this.#carryOut(replica, to);
      return other;
    }
    return undefined;
  }

  /** While there are new nodes, only they may receive replicas, and nodes that get back their own. */
  #mayReceive({ origin }: Replica, to: GoalNode): boolean {
    return !this.#cluster.isFilling || to.node.joining || to === origin;
  }

  /** While there are new nodes, only between them, or back to where one of the two came from. */
  #maySwap(replica: Replica, other: Replica): boolean {
    const from = replica.member;
    const to = other.member;
    if (!this.#cluster.isFilling) return true;
    if (from.node.joining) return to.node.joining || replica.origin === to;
    return to.node.joining && other.origin === from;
  }

  #wants(action: Action): boolean {
    return this.#goal.wants?.(action) ?? this.#goal.accepts(action);
  }

  #isAccepted(action: Action): boolean {
    return this.#constraints.every((constraint) => constraint.accepts(action));
  }

  #carryOut(replica: Replica, to: GoalNode): void {
    this.#cluster.move(replica, to);
    this.#onChanged(replica);
  }
}

function isPossible(replica: Replica, to: GoalNode): boolean {
  return to.node.accepts && replica.partition.on(to) === undefined && replica.keepsZones(to);
}

/**
 * The store's conditions on a plan beside its goals: one change for each partition, space for the first of two
 * exchanged replicas while the second is still there, racks and hosts kept apart, and no node above the fullest one
 * before.
 */
export class StoreRules implements Rules {
  readonly #cluster: GoalCluster;
  readonly #resource: GoalResource;
  readonly #highest: number;

  /** @param resource - The resource whose current maximum, relative to share, no node may exceed. */
  constructor(cluster: GoalCluster, resource: GoalResource) {
    this.#cluster = cluster;
    this.#resource = resource;
    this.#highest = Math.max(...cluster.members.map((member) => this.#relative(member, 0)));
  }

  mayMove(replica: Replica): boolean {
    const { replicas, firstLeader, movedLately } = replica.partition;
    // Measured load is noisy, and would send the same partitions round and round.
    if (movedLately && this.#resource !== 'disk' && !this.#cluster.isFilling) return false;
    return replicas[0] === firstLeader && replicas.every((each) => each === replica || each.member === each.origin);
  }

  mayHandOver({ replicas }: GoalPartition): boolean {
    return replicas.every(({ member, origin }) => member === origin);
  }

  accepts(action: Action): boolean {
    if (action.kind === 'lead') return this.#raisesNone(action.to, flowOf(action, this.#resource));
    if (!this.#mayGo(action.replica, action.to)) return false;
    if (action.kind === 'swap' && !this.#mayGo(action.other, action.from)) return false;
    const isFirst = action.kind === 'move' || firstOf(action) === action.replica;
    const [{ load }, to] = isFirst ? [action.replica, action.to] : [action.other, action.from];
    return to.load.disk + load.disk <= to.capacity.disk && this.#raisesNone(to, load[this.#resource]);
  }

  #mayGo(replica: Replica, to: GoalNode): boolean {
    return replica.partition.layout.barredFrom !== to.node.id && !this.#cluster.crowds(replica, to);
  }

  #raisesNone(member: GoalNode, more: number): boolean {
    return more === 0 || this.#relative(member, more) <= this.#highest;
  }

  #relative({ load, node }: GoalNode, more: number): number {
    return (load[this.#resource] + more) / node.share;
  }
}
