import type { Clock } from '../../../host.ts';
import type { NodeLoad, ProbeReply } from '../../messages/block.ts';

const MAX_SAMPLES = 64;

/** This many reads under similar load are enough for a median. */
const MIN_SAMPLES = 5;

/**
 * Measures this node's load for balancers. It remembers how long the latest reads took and how many requests each found
 * in progress. A probe gets the median of those that found the node about as busy as it is now.
 *
 * Only reads that ask for the load are measured, so it costs nothing with a balancer that does not use it.
 *
 * Source: Prequal (NSDI ’24), the server's side.
 */
export class LoadMeter {
  readonly #clock: Clock;
  readonly #latencies = new Float64Array(MAX_SAMPLES);
  readonly #inFlightAtStart = new Int32Array(MAX_SAMPLES);
  readonly #sorted = new Float64Array(MAX_SAMPLES);
  #seen = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  nowMs(): number {
    return this.#clock.nowMs();
  }

  /**
   * A read is about to be answered.
   *
   * @param found - Requests in flight when it came, itself not counted.
   * @param inFlight - Requests that will be left when it is answered.
   */
  measured(startedMs: number, found: number, inFlight: number): NodeLoad {
    const serviceMs = this.#clock.nowMs() - startedMs;
    const at = this.#seen++ % MAX_SAMPLES;
    this.#latencies[at] = serviceMs;
    this.#inFlightAtStart[at] = found;
    return { kind: 'answer', inFlight, serviceMs };
  }

  /** The answer to a probe. */
  report(inFlight: number): ProbeReply {
    return { kind: 'block.load', inFlight, latencyMs: this.#estimate(inFlight) };
  }

  #estimate(inFlight: number): number {
    const known = Math.min(this.#seen, MAX_SAMPLES);
    if (known === 0) return 0;
    let similar = 0;
    for (let reach = 0; similar < Math.min(MIN_SAMPLES, known); reach = reach * 2 + 1) {
      similar = 0;
      for (let at = 0; at < known; at++)
        if (Math.abs((this.#inFlightAtStart[at] ?? 0) - inFlight) <= reach)
          this.#sorted[similar++] = this.#latencies[at] ?? 0;
    }
    return this.#sorted.subarray(0, similar).sort()[(similar - 1) >> 1] ?? 0;
  }
}
