import type { StoreEvent } from '../store/events.ts';
import type { RefusedMoves, RunRecord } from './schema.ts';

/** Counts the moves of the rebalancer that metadata refused, by rule. */
export class RefusedMoveCounter {
  count = 0;
  readonly #byRule = new Map<string, RefusedMoves>();

  onDecision({ rule }: Extract<StoreEvent, { kind: 'decision' }>, nowMs: number): void {
    if (rule === undefined) return;
    const { count, firstAtMs } = this.#byRule.get(rule) ?? { count: 0, firstAtMs: Math.ceil(nowMs) };
    this.#byRule.set(rule, { rule, count: count + 1, firstAtMs });
    this.count++;
  }

  finish(): Pick<RunRecord, 'refusals'> {
    return this.count === 0 ? {} : { refusals: [...this.#byRule.values()].sort((a, b) => b.count - a.count) };
  }
}
