import { Histogram } from './histogram.ts';
import { MIN_P99_SAMPLES } from './latency-track.ts';

/** The highest p99 over stretches of time buckets. Each stretch has enough answers for one, and none is left out. */
export class WorstP99 {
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

  /** The last answers join the stretch before them if they are too few. 0 if all are. Call it once. */
  finish(): number | null {
    if (this.#current.count < MIN_P99_SAMPLES) this.#current.merge(this.#previous);
    this.closeBucket();
    return this.#worstMs;
  }
}
