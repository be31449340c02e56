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
 * Whether the queue of every saturated device has kept one length over the last two thirds of a run, as it does at a
 * limit on requests in flight. The record has no queues of links, so a saturated link never counts as settled.
 */
export function haveQueuesSettled(record: RunRecord): boolean {
  const saturated = saturatedAtEnd(record);
  if (saturated.some(({ resource }) => resource !== 'disk' && resource !== 'cpu')) return false;
  const ids = new Set(saturated.flatMap(({ nodes }) => nodes));
  const sixth = Math.floor(record.scenario.durationMs / record.buckets.widthMs / 6);
  return record.nodes.every(({ id, series: { queueMean } }) => {
    const queues = [2, 3, 4, 5].map((part) =>
      sumOf(queueMean.slice(part * sixth, (part + 1) * sixth), (length) => length ?? 0),
    );
    return !ids.has(id) || Math.max(...queues) <= MAX_SETTLED_RISE * Math.min(...queues);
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
