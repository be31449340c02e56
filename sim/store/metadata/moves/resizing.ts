import { SAME_HOST } from '../../../algorithms/placements/shared/nearness.ts';
import type { PlannedMove } from '../../../algorithms/rebalancers/rebalancer.ts';
import { minBy } from '../../../algorithms/rebalancers/shared/layout.ts';
import type { NodeId } from '../../../host.ts';
import type { Leader } from '../leader/leader.ts';
import type { Move, PartitionCopy, Trim } from '../state/commands.ts';
import type { Partition } from '../state/partition.ts';
import { CopyQueue } from './copy-queue.ts';
import { type Claims, OwnerChoice } from './owner-choice.ts';
import type { PlacementTargets } from './placement-targets.ts';
import type { Reservations } from './reservations.ts';
import type { TransferControl } from './transfer-control.ts';
import { MOVE_RULES, type MoveRejection } from './verdict.ts';

/** So that one command stays small. */
const MAX_TRIMS = 256;

/** A round stops looking at the partitions that wait when it has found this many that still must. */
const MAX_RETRIES = 64;

/** The next copy of a partition, and why it cannot begin; undefined if it waits only for its turn. */
interface NextCopy {
  readonly move: PlannedMove;
  readonly refusal: MoveRejection | undefined;
}

/**
 * Brings partitions to N owners after N has changed. It is no rebalancer's job, or a custom one could leave it undone.
 *
 * Each such partition is in one of four lists, and is looked at again only when its turn comes or its move ends. All
 * are sorted anew only after an order, a change of the targets, or a change of a node's health.
 */
export class Resizing {
  readonly #leader: Leader;
  readonly #control: TransferControl;
  readonly #targets: PlacementTargets;
  readonly #choice: OwnerChoice;
  #queue = new CopyQueue();
  readonly #toTrim = new Set<Partition>();
  /** A move in them is open, or a change of their owners is on its way through the log. */
  readonly #changing = new Set<Partition>();
  /** The one that was looked at longest ago first. */
  readonly #waiting = new Map<Partition, MoveRejection>();
  readonly #reportedWaits = new Set<string>();
  /** What the lists were sorted for. */
  #sortedFor: readonly unknown[] = [];
  #health: { readonly nodes: object; readonly text: string } | undefined;
  #claims: Claims | undefined;
  #isAdvancing = false;

  constructor(leader: Leader, control: TransferControl, targets: PlacementTargets) {
    this.#leader = leader;
    this.#control = control;
    this.#targets = targets;
    this.#choice = new OwnerChoice(leader, control, targets);
  }

  /** Whether some partition is getting closer to N owners, or waits only for its turn, as of the last update. */
  get isAdvancing(): boolean {
    return this.#leader.state.offWidthCount > 0 && this.#isAdvancing;
  }

  /** Brings the lists up to date. Each round calls it before {@link trims} and {@link start}. */
  update(reservations: Reservations): void {
    const { state } = this.#leader;
    if (state.copies === undefined) return;
    const claims = this.#claimsOf(reservations);
    const basis = state.offWidthCount === 0 ? [] : [state.copies, this.#targets.current(), this.#healthOfNodes()];
    if (basis.length !== this.#sortedFor.length || basis.some((each, at) => each !== this.#sortedFor[at])) {
      this.#sortedFor = basis;
      this.#sortAll(claims);
    } else this.#sortChanged(claims);
    const isCopying = () => state.moves.values().some(({ cause }) => cause === 'new-copy');
    this.#isAdvancing = this.#queue.size + this.#toTrim.size > 0 || isCopying();
  }

  #sortChanged(claims: Claims): void {
    for (const partition of [...this.#changing]) {
      if (partition.joining.length > 0) continue;
      this.#changing.delete(partition);
      this.#sort(partition, claims);
    }
    let retries = Math.min(MAX_RETRIES, this.#waiting.size);
    for (const partition of this.#waiting.keys()) {
      if (retries === 0) break;
      this.#waiting.delete(partition);
      this.#sort(partition, claims);
      if (this.#waiting.has(partition)) retries -= 1;
    }
  }

  /** The trims of this round, whose partitions are now in `busy`. */
  trims(reservations: Reservations, busy: Set<number>): Trim[] {
    const trims: Trim[] = [];
    for (const partition of this.#toTrim) {
      if (trims.length === MAX_TRIMS) break;
      const keep = this.#choice.keepers(partition);
      this.#toTrim.delete(partition);
      if (partition.joining.length > 0 || keep.length < this.#leader.state.replication) {
        this.#sort(partition, this.#claimsOf(reservations));
        continue;
      }
      this.#changing.add(partition);
      busy.add(partition.number);
      trims.push({ partition: partition.number, keep });
    }
    return trims;
  }

  /** Starts as many new copies as the limits on open transfers allow; none in `busy` partitions. */
  start(reservations: Reservations, busy: ReadonlySet<number>): Move[] {
    const { settings } = this.#leader;
    const hasTokens = () => this.#control.transfers.moves < settings.transfers.moves;
    const isFree = (node: NodeId) => this.#control.hasTokens('new-copy', [], node);
    const moves: Move[] = [];
    if (this.#queue.size === 0 || !hasTokens()) return moves;
    for (const { partition, replicas, to } of this.#queue.take(isFree)) {
      if (busy.has(partition.number) || partition.joining.length > 0) {
        this.#changing.add(partition);
        continue;
      }
      const from = this.#senderAmong(this.#choice.sources(partition).filter(isFree), to);
      const isStale =
        replicas !== partition.replicas || this.#choice.refusal(partition, to, reservations) !== undefined;
      if (from === undefined || isStale) {
        this.#sort(partition, this.#claimsOf(reservations));
        continue;
      }
      moves.push(this.#begin(partition, from, to, reservations));
      if (!hasTokens()) break;
    }
    return moves;
  }

  /** A dry run: the next copy of each partition that has too few and is not moving, the most urgent first. */
  nextCopies(reservations: Reservations): NextCopy[] {
    const { state } = this.#leader;
    const planned = new Map<NodeId, number>();
    const claims: Claims = { reservations, queuedBytes: (node) => planned.get(node) ?? 0 };
    const short = state
      .offWidth()
      .filter(({ replicas, joining }) => replicas.length < state.replication && joining.length === 0)
      .map((partition) => ({ partition, sources: this.#choice.sources(partition) }))
      .sort((a, b) => a.sources.length - b.sources.length);
    return short.flatMap(({ partition, sources }) => {
      const receiver = this.#choice.receiver(partition, claims);
      const to = typeof receiver === 'string' ? receiver : this.#choice.named(partition)[0];
      const from = (to && this.#senderAmong(sources, to)) ?? partition.replicas[0];
      if (from === undefined || to === undefined) return [];
      planned.set(to, claims.queuedBytes(to) + partition.bytes);
      return { move: this.#planned(partition, from, to), refusal: typeof receiver === 'string' ? undefined : receiver };
    });
  }

  /** The reason for which most of the waiting partitions wait; undefined if none does. */
  commonestWait(): MoveRejection | undefined {
    const byReason = Map.groupBy(this.#waiting.values(), ({ why }) => why);
    return minBy([...byReason.values()], ({ length }) => -length)?.[0];
  }

  /** Why one of the partitions waits, without a look at the others. */
  anyWait(): MoveRejection | undefined {
    return this.#waiting.values().next().value;
  }

  /** The N owners that a rebalancer is shown. */
  expectedOwners(partition: Partition): readonly NodeId[] {
    return this.#choice.expectedOwners(partition);
  }

  /**
   * Whether a rebalancer's move is not due yet. It was planned for the expected owners, so it may name a copy that is
   * not made yet, or one that is not trimmed yet. A move that evens out bytes waits as long as the change advances,
   * since the disks' usage is in flux until then.
   */
  postpones({ partition: number, from, to, cause }: PlannedMove): boolean {
    const { state } = this.#leader;
    if ((cause === 'load' || cause === 'join') && this.isAdvancing) return true;
    const partition = state.partitions[number];
    if (state.offWidthCount === 0 || partition === undefined) return false;
    const { replicas, joining } = partition;
    if (replicas.length === state.replication) return false;
    if (joining.length > 0 || !replicas.includes(from) || replicas.includes(to)) return true;
    return replicas.length > state.replication && cause !== 'drain' && cause !== 'leave';
  }

  /** Whether a former owner is to be an owner again, as when N was raised soon after it was lowered. */
  wantsBack({ partition: number, node }: PartitionCopy): boolean {
    const { state } = this.#leader;
    const partition = state.partitions[number];
    if (partition === undefined || partition.replicas.length >= state.replication) return false;
    return this.#choice.named(partition).includes(node);
  }

  #sortAll(claims: Claims): void {
    this.#queue = new CopyQueue();
    for (const list of [this.#toTrim, this.#changing, this.#waiting, this.#reportedWaits]) list.clear();
    for (const partition of this.#leader.state.offWidth()) this.#sort(partition, claims);
  }

  /** Puts a partition that is in no list into the one where it belongs. */
  #sort(partition: Partition, claims: Claims): void {
    const { replication } = this.#leader.state;
    const { replicas, joining, bytes } = partition;
    if (replicas.length === replication) return;
    if (joining.length > 0) this.#changing.add(partition);
    else if (replicas.length > replication) {
      const keep = this.#choice.keepers(partition);
      if (keep.length === replication) this.#toTrim.add(partition);
      else this.#wait(partition, this.#choice.whyUnfit(partition, keep));
    } else {
      const to = this.#choice.receiver(partition, claims);
      if (typeof to !== 'string') this.#wait(partition, to);
      else this.#queue.add({ partition, replicas, sources: this.#choice.sources(partition), to, bytes });
    }
  }

  /** Thousands of partitions may wait for one reason, so each reason is one decision. */
  #wait(partition: Partition, refusal: MoveRejection): void {
    const { rule, why } = refusal;
    this.#waiting.set(partition, refusal);
    if (this.#reportedWaits.has(why)) return;
    this.#reportedWaits.add(why);
    this.#leader.decide({
      by: rule === MOVE_RULES.room ? 'capacity' : 'placement',
      subject: `change of the number of copies to ${this.#leader.state.replication}`,
      partition: partition.number,
      chose: 'wait',
      why,
    });
  }

  #begin(partition: Partition, from: NodeId, to: NodeId, reservations: Reservations): Move {
    const { number } = partition;
    const { cause, why } = this.#planned(partition, from, to);
    const transferId = this.#leader.ids.next();
    this.#control.open(transferId, 'move', number, from, to, cause);
    reservations.add(to, partition.lackedBytes(to));
    this.#changing.add(partition);
    this.#leader.decide({
      by: 'placement',
      subject: `partition ${number}`,
      partition: number,
      chose: `one more copy on ${to}`,
      move: { partition: number, from, to },
      why,
    });
    return { transferId, partition: number, from, to, cause, why };
  }

  #planned({ number, replicas }: Partition, from: NodeId, to: NodeId): PlannedMove {
    const { nodes, replication } = this.#leader.state;
    const neighbour = replicas.find((node) => nodes.sharedDomains(to, [node]) === SAME_HOST);
    const warning = neighbour === undefined ? '' : `; warning: it shares a host with ${neighbour}`;
    const why = `it has ${replicas.length} of ${replication} copies${warning}`;
    return { partition: number, from, to, cause: 'new-copy', why };
  }

  #senderAmong(nodes: readonly NodeId[], to: NodeId): NodeId | undefined {
    const preferred = nodes.filter((node) => this.#control.prefers(node, to));
    return minBy(preferred.length > 0 ? preferred : nodes, (node) => this.#control.transfers.load(node));
  }

  #claimsOf(reservations: Reservations): Claims {
    if (this.#claims?.reservations !== reservations)
      this.#claims = { reservations, queuedBytes: (node) => this.#queue.bytesFor(node) };
    return this.#claims;
  }

  /** Disks cross a level of fullness all through a change, which is no reason to sort all partitions again. */
  #healthOfNodes(): string {
    const nodes = this.#leader.state.nodes.all();
    if (this.#health?.nodes !== nodes)
      this.#health = { nodes, text: nodes.map(({ liveness, gray }) => `${liveness} ${gray}`).join() };
    return this.#health.text;
  }
}
