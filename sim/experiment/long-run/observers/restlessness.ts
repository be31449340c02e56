import { DAY_MS, HOUR_MS } from '../../../base/units.ts';
import type { NodeId } from '../../../host.ts';
import type { LongRunRecord } from '../../../record/schema.ts';

/** A rebalancer has rested if it has moved nothing for this long. Its own waits between moves are far shorter. */
const MIN_REST_MS = HOUR_MS;
/** A hot key that comes and goes starts moves twice, so it takes three quarters of the run to show a habit. */
const LATE_QUARTERS = [1, 2, 3];

interface HeatMove {
  readonly partition: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly bytes: number;
}

/** Finds out whether a rebalancer follows the traffic without end. */
export class RestlessnessWatch {
  readonly #durationMs: number;
  /** The replicas that have moved away, as "partition node". */
  readonly #left = new Set<string>();
  /** The quarters of the duration in which a move took a partition back, or began after a rest. */
  readonly #restartedIn = new Set<number>();
  #moves = 0;
  #returns = 0;
  #bytes = 0;

  constructor(durationMs: number) {
    this.#durationMs = durationMs;
  }

  /** @param idleMs - The time since the last byte moved. */
  onMove({ partition, from, to, bytes }: HeatMove, nowMs: number, idleMs: number): void {
    const isReturn = this.#left.has(`${partition} ${to}`);
    this.#left.add(`${partition} ${from}`);
    this.#moves++;
    this.#returns += Number(isReturn);
    this.#bytes += bytes;
    if (isReturn || idleMs >= MIN_REST_MS) this.#restartedIn.add(Math.floor((4 * nowMs) / this.#durationMs));
  }

  /** Undefined if the rebalancer comes to rest. */
  finish(servedMs: number): LongRunRecord['restless'] {
    if (!LATE_QUARTERS.every((quarter) => this.#restartedIn.has(quarter))) return undefined;
    return { moves: this.#moves, returns: this.#returns, bytesPerDay: Math.round((this.#bytes * DAY_MS) / servedMs) };
  }
}
