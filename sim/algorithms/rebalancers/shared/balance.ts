import type { NodeId } from '../../../host.ts';
import type { PlannedMove, RebalanceView } from '../rebalancer.ts';
import { fairShares } from './fair-shares.ts';
import { ownersOf } from './layout.ts';

/** Evenness over the members, in units of their fair shares. */
export interface Balance {
  /** The fullest member; 1 is perfect. */
  readonly max: number;
  /** Standard deviation. */
  readonly deviation: number;
}

/** The balance before and after a whole plan. */
export interface Prediction {
  readonly before: Balance;
  readonly after: Balance;
}

/** How much each node has of something that should be even, updated move by move. Open moves count as done. */
export abstract class Distribution {
  readonly #shares: ReadonlyMap<NodeId, number>;
  readonly #held = new Map<NodeId, number>();
  #total = 0;

  constructor({ nodes, replication }: RebalanceView) {
    const members = nodes.filter(({ membership }) => membership === 'joining' || membership === 'active');
    this.#shares = fairShares(members, replication);
  }

  abstract carryOut(move: PlannedMove): void;

  /** The node's amount in units of its fair share; 0 if it has no share. */
  relative(node: NodeId): number {
    const share = this.#shares.get(node);
    if (share === undefined || share === 0 || this.#total === 0) return 0;
    return (this.#held.get(node) ?? 0) / (share * this.#total);
  }

  balance(): Balance {
    if (this.#total === 0 || this.#shares.size === 0) return { max: 1, deviation: 0 };
    let max = 0;
    let squares = 0;
    for (const id of this.#shares.keys()) {
      const relative = this.relative(id);
      max = Math.max(max, relative);
      squares += (relative - 1) * (relative - 1);
    }
    return { max, deviation: Math.sqrt(squares / this.#shares.size) };
  }

  predict(moves: readonly PlannedMove[]): Prediction {
    const before = this.balance();
    for (const move of moves) this.carryOut(move);
    return { before, after: this.balance() };
  }

  protected add(id: NodeId, amount: number): void {
    this.#held.set(id, (this.#held.get(id) ?? 0) + amount);
    this.#total += amount;
  }
}

/** Bytes of replicas on each node. While there are none, partitions are counted. */
export class BytesPerNode extends Distribution {
  readonly #sizes: readonly number[];

  constructor(view: RebalanceView) {
    super(view);
    const { partitions } = view;
    const filled = partitions.some(({ bytes }) => bytes > 0);
    this.#sizes = partitions.map(({ bytes }) => (filled ? bytes : 1));
    for (const partition of partitions)
      for (const id of ownersOf(partition)) this.add(id, this.#sizeOf(partition.number));
  }

  carryOut({ partition, from, to, asReader }: PlannedMove): void {
    if (asReader) return;
    this.add(from, -this.#sizeOf(partition));
    this.add(to, this.#sizeOf(partition));
  }

  /** Whether the receiver would hold at most its fair share after this move alone. */
  fitsShare(move: PlannedMove): boolean {
    this.carryOut(move);
    const reached = this.relative(move.to);
    this.carryOut({ ...move, from: move.to, to: move.from });
    return reached <= 1;
  }

  #sizeOf(partition: number): number {
    return this.#sizes[partition] ?? 0;
  }
}

/**
 * Requests that each node serves. The requests of a replica move with it, and a further reader takes an equal part of
 * the reads.
 */
export class Heat extends Distribution {
  readonly #served: readonly Map<NodeId, number>[];

  constructor(view: RebalanceView) {
    super(view);
    this.#served = view.partitions.map((partition) => {
      const holders = [...ownersOf(partition), ...(partition.readers ?? [])];
      const served = new Map(holders.map((id, at) => [id, partition.traffic?.[at]?.requestsPerS ?? 0]));
      for (const [id, requests] of served) this.add(id, requests);
      return served;
    });
  }

  carryOut({ partition, from, to, asReader }: PlannedMove): void {
    const served = this.#served[partition];
    if (served === undefined) return;
    const relieved = asReader ? [...served.keys()] : [from];
    const part = asReader ? 1 / (served.size + 1) : 1;
    let taken = 0;
    for (const id of relieved) {
      const requests = served.get(id) ?? 0;
      served.set(id, requests * (1 - part));
      this.add(id, -requests * part);
      taken += requests * part;
    }
    served.set(to, taken);
    this.add(to, taken);
  }
}

/** The balance of bytes now and after `moves`. */
export function predictBalance(view: RebalanceView, moves: readonly PlannedMove[]): Prediction {
  return new BytesPerNode(view).predict(moves);
}

/** The balance of requests now and after `moves`. */
export function predictHeat(view: RebalanceView, moves: readonly PlannedMove[]): Prediction {
  return new Heat(view).predict(moves);
}
