import { Histogram } from './histogram.ts';
import { MIN_P99_SAMPLES } from './latency-track.ts';

/**
 * Finds the highest p99 over stretches of consecutive buckets. Each stretch has enough samples for a p99, and every
 * sample is in a stretch.
 */
export class WorstP99Tracker {
  #previous = new Histogram();
  #current = new Histogram();
  #worstMs: number | null = null;

  record(latencyMs: number): void {
    this.#current.record(latencyMs);
  }

  closeBucket(): void {
    if (this.#current.count < MIN_P99_SAMPLES) return;
    const p99Ms = this.#current.quantileMs(0.99);
    if (p99Ms !== null) this.#worstMs = Math.max(p99Ms, this.#worstMs ?? p99Ms);
    [this.#previous, this.#current] = [this.#current, this.#previous];
    this.#current.clear();
  }

  /**
   * Returns the highest p99, or null if the whole run has too few samples. A last stretch with too few samples is
   * merged into the previous stretch. Call it once.
   */
  finish(): number | null {
    if (this.#current.count < MIN_P99_SAMPLES) this.#current.merge(this.#previous);
    this.closeBucket();
    return this.#worstMs;
  }
}
