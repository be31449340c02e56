import type { PlannedMove } from '../../../algorithms/rebalancers/rebalancer.ts';
import type { NodeId } from '../../../host.ts';
import type { Leader } from '../leader/leader.ts';
import { mayKeep } from '../state/apply-copies.ts';
import type { Move, Trim } from '../state/commands.ts';
import { isMember } from '../state/node-table.ts';
import type { Partition } from '../state/partition.ts';
import { refusalOf } from './move-check.ts';
import type { PlacementTargets } from './placement-targets.ts';
import type { Reservations } from './reservations.ts';
import type { TransferControl } from './transfer-control.ts';

const LEVELS = ['zone', 'rack', 'host', 'id'] as const;

/** So that one command stays small. */
const MAX_TRIMS = 256;

/** Brings partitions to N owners after N has changed. It is no rebalancer's job, or a custom one could leave it undone. */
export class Resizing {
  readonly #leader: Leader;
  readonly #control: TransferControl;
  readonly #targets: PlacementTargets;

  constructor(leader: Leader, control: TransferControl, targets: PlacementTargets) {
    this.#leader = leader;
    this.#control = control;
    this.#targets = targets;
  }

  /** The next copy of each partition that can get one, those with the fewest live owners first. */
  plan(reservations: Reservations): PlannedMove[] {
    const { state } = this.#leader;
    const live = ({ replicas }: Partition) => replicas.filter((node) => state.nodes.isUp(node)).length;
    return state
      .offWidth()
      .filter(({ replicas, joining }) => replicas.length < state.replication && joining.length === 0)
      .sort((a, b) => live(a) - live(b))
      .flatMap((partition) => this.#newCopy(partition, reservations) ?? []);
  }

  /** Starts as many moves of a plan as the limits on open transfers allow. */
  start(plan: readonly PlannedMove[], reservations: Reservations, busy: ReadonlySet<number>): Move[] {
    const { state, ids } = this.#leader;
    const moves: Move[] = [];
    for (const planned of plan) {
      const { partition, from, to, cause, why } = planned;
      if (busy.has(partition) || !this.#control.hasTokens(cause, [from], to)) continue;
      if (refusalOf(this.#leader, planned, reservations) !== undefined) continue;
      const transferId = ids.next();
      this.#control.open(transferId, 'move', partition, from, to, cause);
      reservations.add(to, state.partitions[partition]?.lackedBytes(to) ?? 0);
      const subject = `partition ${partition}`;
      this.#leader.decide({ by: 'placement', subject, partition, chose: `one more copy on ${to}`, why });
      moves.push({ transferId, partition, from, to, cause, why });
    }
    return moves;
  }

  /** A partition waits until N of its owners are up, complete and readable, and then keeps only such. */
  trims(busy: ReadonlySet<number>): Trim[] {
    const { state, clock, unreadable } = this.#leader;
    const trims: Trim[] = [];
    for (const partition of state.offWidth()) {
      const { number, replicas, joining } = partition;
      if (replicas.length < state.replication || joining.length > 0 || busy.has(number)) continue;
      const fit = replicas.filter(
        (node) => mayKeep(state, partition, node, clock.nowMs()) && unreadable.sinceMs(partition, node) === undefined,
      );
      if (fit.length < state.replication) continue;
      const keep: NodeId[] = [];
      while (keep.length < state.replication) keep.push(...this.#bestFirst(fit, keep, number).slice(0, 1));
      if (trims.push({ partition: number, keep }) === MAX_TRIMS) break;
    }
    return trims;
  }

  #newCopy(partition: Partition, reservations: Reservations): PlannedMove | undefined {
    const { state, clock } = this.#leader;
    const { number, replicas } = partition;
    const { transfers } = this.#control;
    const [from] = replicas
      .filter((node) => mayKeep(state, partition, node, clock.nowMs()))
      .sort((a, b) => transfers.load(a) - transfers.load(b));
    if (from === undefined) return undefined;
    const members = state.nodes.all().flatMap((record) => (isMember(record) ? record.description.id : []));
    const ranked = this.#bestFirst(members, replicas, number);
    const nearest = this.#sharedDomains(ranked[0] ?? from, replicas);
    const why = `it has ${replicas.length} of ${state.replication} copies`;
    for (const to of ranked) {
      const planned = { partition: number, from, to, cause: 'new-copy', why } as const;
      if (this.#sharedDomains(to, replicas) > nearest) break;
      const refusal = refusalOf(this.#leader, planned, reservations);
      if (refusal === undefined && this.#control.whyBackedOff(number, to) === undefined) return planned;
      // Only a lack of room is a reason to pass over a node. Any other ends soon, and the copy would move twice.
      if (refusal?.rule !== 'room') return undefined;
    }
    const subject = `one more copy of partition ${number}`;
    this.#leader.decideOnce({ by: 'capacity', subject, partition: number, chose: 'wait', why: 'no node has room' });
    return undefined;
  }

  /** The nodes furthest from the chosen ones first, and among equals those that the placement names. */
  #bestFirst(nodes: readonly NodeId[], chosen: readonly NodeId[], partition: number): NodeId[] {
    const target = this.#targets.current()[partition] ?? [];
    const rank = (node: NodeId) => 2 * this.#sharedDomains(node, chosen) + Number(!target.includes(node));
    return nodes.filter((node) => !chosen.includes(node)).sort((a, b) => rank(a) - rank(b));
  }

  #sharedDomains(node: NodeId, others: readonly NodeId[]): number {
    const placeOf = (id: NodeId) => this.#leader.state.nodes.get(id)?.description;
    const sharedWith = (other: NodeId) =>
      LEVELS.findIndex((level) => placeOf(other)?.[level] !== placeOf(node)?.[level]);
    return Math.max(0, ...others.map(sharedWith));
  }
}
