import { Histogram } from './histogram.ts';
import { MIN_P99_SAMPLES } from './latency-track.ts';

/** The highest p99 over stretches of time buckets. Each stretch has enough answers for one, and none is left out. */
export class WorstP99 {
  #previous = new Histogram();
  #current = new Histogram();
  #worstMs = 0;

  record(latencyMs: number): void {
    this.#current.record(latencyMs);
  }

  closeBucket(): void {
    if (this.#current.count < MIN_P99_SAMPLES) return;
    this.#worstMs = Math.max(this.#worstMs, this.#current.quantileMs(0.99) ?? 0);
    [this.#previous, this.#current] = [this.#current, this.#previous];
    this.#current.clear();
  }

  /** The last answers join the stretch before them if they are too few. 0 if all are. Call it once. */
  finish(): number {
    if (this.#current.count < MIN_P99_SAMPLES) this.#current.merge(this.#previous);
    this.closeBucket();
    return this.#worstMs;
  }
}
