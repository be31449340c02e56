import { type Action, firstOf, type Judge } from './action.ts';
import type { Cluster, Member, Partition, Replica } from './cluster.ts';

/** One of several prioritized goals. It can veto the actions of later ones. */
export interface Goal extends Judge {
  /** Brings the cluster closer to the goal, by actions that `attempts` lets through. */
  optimise(attempts: Attempts): void;
  /** Whether the action serves the goal while it is optimised. */
  wants(action: Action): boolean;
}

/** Conditions on actions beside the goals. */
export interface Rules extends Judge {
  /** Whether the replica may be moved at all. */
  mayMove(replica: Replica): boolean;
  /** Whether leadership of the partition may be handed over. */
  mayHandOver(partition: Partition): boolean;
}

/** Carries out actions that are possible, that the goal wants, and that all goals before it accept. */
export class Attempts {
  readonly #cluster: Cluster;
  readonly #rules: Rules;
  readonly #goal: Goal;
  readonly #judges: readonly Judge[];
  readonly #onChanged: (replica: Replica) => void;

  /**
   * @param onChanged - Called with each replica that was moved or has become leader.
   */
  constructor(
    cluster: Cluster,
    rules: Rules,
    goal: Goal,
    earlier: readonly Goal[],
    onChanged: (replica: Replica) => void,
  ) {
    this.#cluster = cluster;
    this.#rules = rules;
    this.#goal = goal;
    this.#judges = [...earlier, rules];
    this.#onChanged = onChanged;
  }

  /** @returns where the replica is now; undefined if it stays. */
  move(replica: Replica, candidates: readonly Member[]): Member | undefined {
    if (!this.#rules.mayMove(replica)) return undefined;
    const from = replica.member;
    const to = candidates.find((candidate) => {
      if (!this.#mayReceive(replica, candidate) || !isPossible(replica, candidate)) return false;
      const action: Action = { kind: 'move', replica, from, to: candidate };
      return this.#goal.wants(action) && this.#isAccepted(action);
    });
    if (to !== undefined) this.#carryOut(replica, to);
    return to;
  }

  /**
   * @returns the node that leads the partition now in place of `leader`; undefined if nothing changed.
   */
  handOver(leader: Replica, candidates: readonly Member[]): Member | undefined {
    const { partition, member: from } = leader;
    if (!leader.leads || !this.#cluster.mayHandOver(partition) || !this.#rules.mayHandOver(partition)) return undefined;
    for (const to of candidates) {
      const newLeader = partition.on(to);
      if (newLeader === undefined || newLeader === leader || !this.#mayReceive(leader, to)) continue;
      const action: Action = { kind: 'lead', replica: leader, from, to };
      if (!this.#goal.wants(action) || !this.#isAccepted(action)) continue;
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
      if (!this.#goal.wants(action)) return undefined;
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
  #mayReceive({ origin }: Replica, to: Member): boolean {
    return !this.#cluster.isFilling || to.node.joining || to === origin;
  }

  /** While there are new nodes, only between them, or back to where one of the two came from. */
  #maySwap(replica: Replica, other: Replica): boolean {
    const [from, to] = [replica.member, other.member];
    if (!this.#cluster.isFilling) return true;
    if (from.node.joining) return to.node.joining || replica.origin === to;
    return to.node.joining && other.origin === from;
  }

  #isAccepted(action: Action): boolean {
    return this.#judges.every((judge) => judge.accepts(action));
  }

  #carryOut(replica: Replica, to: Member): void {
    this.#cluster.move(replica, to);
    this.#onChanged(replica);
  }
}

function isPossible(replica: Replica, to: Member): boolean {
  return to.node.accepts && replica.partition.on(to) === undefined && replica.keepsZones(to);
}
