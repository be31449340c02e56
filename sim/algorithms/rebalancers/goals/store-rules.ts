import { type Action, firstOf, flowOf, type Rules } from './attempts.ts';
import type { Cluster, Member, Partition, Replica, Resource } from './cluster.ts';

/**
 * The store's conditions on a plan beside its goals: one change for each partition, space for the first of two exchanged replicas
 * while the second is still there, and no node above the fullest one before.
 */
export class StoreRules implements Rules {
  readonly #resource: Resource;
  readonly #highest: number;

  /** @param resource - The resource whose current maximum, relative to share, no node may exceed. */
  constructor(cluster: Cluster, resource: Resource) {
    this.#resource = resource;
    this.#highest = Math.max(...cluster.members.map((member) => this.#relative(member, 0)));
  }

  mayMove(replica: Replica): boolean {
    const { replicas, firstLeader } = replica.partition;
    return replicas[0] === firstLeader && replicas.every((each) => each === replica || each.member === each.origin);
  }

  mayHandOver({ replicas }: Partition): boolean {
    return replicas.every(({ member, origin }) => member === origin);
  }

  accepts(action: Action): boolean {
    if (action.kind === 'lead') return this.#raisesNone(action.to, flowOf(action, this.#resource));
    const isFirst = action.kind === 'move' || firstOf(action) === action.replica;
    const [{ load }, to] = isFirst ? [action.replica, action.to] : [action.other, action.from];
    return to.load.disk + load.disk <= to.capacity.disk && this.#raisesNone(to, load[this.#resource]);
  }

  #raisesNone(member: Member, more: number): boolean {
    return more === 0 || this.#relative(member, more) <= this.#highest;
  }

  #relative({ load, node }: Member, more: number): number {
    return (load[this.#resource] + more) / node.share;
  }
}
