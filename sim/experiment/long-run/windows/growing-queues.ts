import { sumOf } from '../../../base/collections.ts';
import { meanUtilisationOver, type RunRecord, SATURATED_UTILISATION } from '../../../record/schema.ts';

/** Under a steady overload, the second half of a window waits three times as long as the first. */
const MIN_RISE = 1.5;
/** A queue that has reached its limit varies by no more than this. */
const MAX_SETTLED_RISE = 1.05;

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

/**
 * Whether no queue of a saturated device is longer in the last third of a run than in the third before. A queue that
 * grows steadily from the start is two thirds longer.
 */
export function haveQueuesSettled(record: RunRecord): boolean {
  const third = Math.floor(record.scenario.durationMs / record.buckets.widthMs / 3);
  const saturated = new Set(saturatedAtEnd(record).flatMap(({ nodes }) => nodes));
  return record.nodes.every(({ id, series: { queueMean } }) => {
    const queueIn = (part: number) => sumOf(queueMean.slice(part * third, (part + 1) * third), (length) => length ?? 0);
    return !saturated.has(id) || queueIn(2) <= MAX_SETTLED_RISE * queueIn(1);
  });
}

/** Whether reads time out and are sent again while most disks are saturated. Such retries feed the overload. */
export function doRetriesMeetFullDisks(record: RunRecord, timeoutMs: number, servingDisks: number): boolean {
  const dataNodes = record.nodes.filter(({ role }) => role === 'data').map(({ id }) => id);
  const full = saturatedAtEnd(record).filter(
    ({ resource, nodes }) => resource === 'disk' && nodes.some((id) => dataNodes.includes(id)),
  );
  return (record.figures['getP99Ms']?.value ?? 0) >= timeoutMs && full.length > servingDisks / 2;
}
