import { LRUCache } from 'lru-cache';
import type { Outcome } from '../../store/client/outcome.ts';
import type { Condition } from '../../store/model.ts';

/** Generations are remembered for this many of the most recently written keys. */
const MAX_KEYS = 4_096;

/**
 * The last returned generation of each key, for conditional writes. Tracking starts with the first write that needs it.
 */
export class KnownGenerations {
  readonly #byKey = new LRUCache<string, number>({ max: MAX_KEYS });
  #isTracking = false;

  /**
   * The precondition for a conditional write. If the key's generation is unknown, `if-match` is sent as `if-absent`,
   * whose refusal returns the generation.
   */
  condition(key: string, kind: 'if-absent' | 'if-match'): Condition {
    if (kind === 'if-absent') return { kind };
    this.#isTracking = true;
    const generation = this.#byKey.peek(key) ?? 0;
    return generation === 0 ? { kind: 'if-absent' } : { kind: 'if-generation', generation };
  }

  /** Takes the generation from the outcome of a write. */
  learn(key: string, outcome: Outcome): void {
    if (!this.#isTracking || outcome.status !== 'ok') return;
    const { result } = outcome;
    this.#byKey.delete(key);
    if (result.kind !== 'stored' && result.kind !== 'copied' && result.kind !== 'precondition-failed') return;
    this.#byKey.set(key, result.generation);
  }
}
