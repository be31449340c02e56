import { meanUtilisationOver, type RunRecord, SATURATED_UTILISATION } from '../../../record/schema.ts';

/** Under a steady overload, the second half of a window waits three times as long as the first. */
const MIN_RISE = 1.5;

/** Compares the latency of the requests that were sent in the two halves of a window. */
export class LatencyTrend {
  readonly #middleMs: number;
  readonly #early = { requests: 0, ms: 0, maxMs: 0 };
  readonly #late = { requests: 0, ms: 0, maxMs: 0 };

  constructor(durationMs: number) {
    this.#middleMs = durationMs / 2;
  }

  add(sentMs: number, latencyMs: number): void {
    const half = sentMs < this.#middleMs ? this.#early : this.#late;
    half.requests++;
    half.ms += latencyMs;
    half.maxMs = Math.max(half.maxMs, latencyMs);
  }

  /** One growing queue among many hardly moves the mean at first, but it shows in the slowest request. */
  get mayBeRising(): boolean {
    return this.isRising || this.#late.maxMs > MIN_RISE * this.#early.maxMs;
  }

  get isRising(): boolean {
    return this.#late.ms / this.#late.requests > (MIN_RISE * this.#early.ms) / this.#early.requests;
  }
}

/** The processors, disks and links that are saturated in the last third of a window. */
export function saturatedAtEnd({ resources = [], buckets, scenario }: RunRecord) {
  const to = Math.floor(scenario.durationMs / buckets.widthMs);
  const from = Math.floor((2 * to) / 3);
  return resources.filter((resource) => meanUtilisationOver(resource, { from, to }) >= SATURATED_UTILISATION);
}

/** Whether reads time out and are sent again while most disks are saturated. Such retries feed the overload. */
export function doRetriesMeetFullDisks(record: RunRecord, timeoutMs: number, servingDisks: number): boolean {
  const dataNodes = record.nodes.filter(({ role }) => role === 'data').map(({ id }) => id);
  const full = saturatedAtEnd(record).filter(
    ({ resource, nodes }) => resource === 'disk' && nodes.some((id) => dataNodes.includes(id)),
  );
  return (record.figures['getP99Ms']?.value ?? 0) >= timeoutMs && full.length > servingDisks / 2;
}
