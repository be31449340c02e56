import { meanUtilisationOver, type RunRecord, SATURATED_UTILISATION } from '../../../record/schema.ts';

/** Under a steady overload, the second half of a window waits three times as long as the first. */
const MIN_RISE = 1.5;

/** Compares the mean latency of the requests that were sent in the two halves of a window. */
export class LatencyTrend {
  readonly #middleMs: number;
  readonly #early = { requests: 0, ms: 0 };
  readonly #late = { requests: 0, ms: 0 };

  constructor(durationMs: number) {
    this.#middleMs = durationMs / 2;
  }

  add(sentMs: number, latencyMs: number): void {
    const half = sentMs < this.#middleMs ? this.#early : this.#late;
    half.requests++;
    half.ms += latencyMs;
  }

  get isRising(): boolean {
    return this.#late.ms / this.#late.requests > (MIN_RISE * this.#early.ms) / this.#early.requests;
  }
}

/** Whether some processor, disk or link is saturated in the last third of a window. */
export function endsSaturated({ resources = [], buckets, scenario }: RunRecord): boolean {
  const to = Math.floor(scenario.durationMs / buckets.widthMs);
  const from = Math.floor((2 * to) / 3);
  return resources.some((resource) => meanUtilisationOver(resource, { from, to }) >= SATURATED_UTILISATION);
}
