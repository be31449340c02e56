import type { Outage } from '../schema.ts';

/**
 * The time resolution of outage detection. The record's buckets would not do, because they widen with the run's length.
 */
const SLOT_MS = 10;
/**
 * The size of the ring of time slots (164 s). A request's send time is known only when it ends, so a slot is evaluated
 * this many slots later. An older request counts as sent in the oldest slot.
 */
const KEPT_SLOTS = 1 << 14;
/** An outage tolerates one success per this many requests, because a cache may answer some while the store is down. */
const SENT_PER_SUCCESS = 20;
/** An outage ends, however long it has lasted, once successes exceed the tolerated share by more than this number. */
const MAX_EXTRA_SUCCESSES = 5;
const MIN_OUTAGE_MS = 100;
/**
 * A period without failures is an outage only if it lasts this many times as long as the fastest success, because large
 * objects are slow anyway.
 */
const MIN_WAIT_RATIO = 10;
/**
 * An outage needs this many requests, so that one slow request in sparse traffic is not one. Closed-loop traffic is
 * exempt, because its users send nothing while they wait.
 */
const MIN_REQUESTS = 3;

interface Run {
  readonly warmupMs: number;
  readonly durationMs: number;
  readonly isClosedLoop: boolean;
}

/** A stretch of time that may turn out to be an outage. */
interface CandidatePeriod {
  readonly fromMs: number;
  requests: number;
  ok: number;
  failed: number;
  /** Requests that were sent, less {@link SENT_PER_SUCCESS} for each success. The outage ends where this peaks. */
  score: number;
  peakScore: number;
  /** Whether the period has become long enough to count as an outage. */
  isOutage: boolean;
}

/**
 * Finds the longest period in which requests were waiting or failing and almost none succeeded. It uses Kadane's
 * maximum-subarray scan, in constant memory.
 */
export class LongestOutageFinder {
  readonly #run: Run;
  readonly #sent = new Uint32Array(KEPT_SLOTS);
  readonly #ok = new Uint32Array(KEPT_SLOTS);
  readonly #failed = new Uint32Array(KEPT_SLOTS);
  /** The first time slot that has not been evaluated yet. */
  #slot = 0;
  #waiting = 0;
  #fastestMs = Number.POSITIVE_INFINITY;
  #period: CandidatePeriod | undefined;
  #longest: Outage | undefined;

  constructor(run: Run) {
    this.#run = run;
  }

  /** Counts requests that have just ended. Calls must come in order of time. */
  record(isOk: boolean, latencyMs: number, nowMs: number, requests = 1): void {
    const ended = Math.floor(nowMs / SLOT_MS);
    while (this.#slot <= ended - KEPT_SLOTS) this.#judgeSlot();
    addToSlot(this.#sent, Math.max(this.#slot, Math.floor((nowMs - latencyMs) / SLOT_MS)), requests);
    addToSlot(isOk ? this.#ok : this.#failed, ended, requests);
    if (isOk && latencyMs < this.#fastestMs) this.#fastestMs = latencyMs;
  }

  /** The longest outage, and whether any outage went on when the traffic ended. */
  finish(): { readonly longest: Outage | undefined; readonly isOngoing: boolean } {
    while (this.#slot * SLOT_MS < this.#run.durationMs) this.#judgeSlot();
    return { longest: this.#longest, isOngoing: this.#period?.isOutage === true };
  }

  #judgeSlot(): void {
    const slot = this.#slot++;
    const sent = takeSlot(this.#sent, slot);
    const ok = takeSlot(this.#ok, slot);
    const failed = takeSlot(this.#failed, slot);
    const waiting = this.#waiting;
    this.#waiting += sent - ok - failed;
    const fromMs = slot * SLOT_MS;
    if (waiting + sent === 0 || fromMs < this.#run.warmupMs || fromMs >= this.#run.durationMs) return;
    this.#period ??= { fromMs, requests: waiting, ok: 0, failed: 0, score: 0, peakScore: 0, isOutage: false };
    const period = this.#period;
    period.requests += sent;
    period.ok += ok;
    period.failed += failed;
    period.score += sent - SENT_PER_SUCCESS * ok;
    if (period.score >= period.peakScore) this.#extend(period, Math.min(this.#run.durationMs, fromMs + SLOT_MS));
    else if (period.score < Math.max(0, period.peakScore - SENT_PER_SUCCESS * MAX_EXTRA_SUCCESSES))
      this.#period = undefined;
  }

  #extend(period: CandidatePeriod, toMs: number): void {
    const { fromMs, requests, ok, failed } = period;
    const lengthMs = toMs - fromMs;
    const hasAnySuccess = Number.isFinite(this.#fastestMs);
    period.peakScore = period.score;
    period.isOutage ||=
      lengthMs >= MIN_OUTAGE_MS &&
      (failed > 0 || !hasAnySuccess || lengthMs >= MIN_WAIT_RATIO * this.#fastestMs) &&
      (requests >= MIN_REQUESTS || this.#run.isClosedLoop);
    if (period.isOutage && lengthMs > outageLengthMs(this.#longest)) this.#longest = { fromMs, toMs, ok };
  }
}

export function outageLengthMs(outage: Outage | undefined): number {
  return outage === undefined ? 0 : outage.toMs - outage.fromMs;
}

function addToSlot(ring: Uint32Array, slot: number, requests: number): void {
  ring[slot % KEPT_SLOTS] = (ring[slot % KEPT_SLOTS] ?? 0) + requests;
}

function takeSlot(ring: Uint32Array, slot: number): number {
  const requests = ring[slot % KEPT_SLOTS] ?? 0;
  ring[slot % KEPT_SLOTS] = 0;
  return requests;
}
