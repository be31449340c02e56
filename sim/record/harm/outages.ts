import type { EndedOperation } from '../operations.ts';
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
 * This many reads show by themselves that the whole store is down. Fewer may all have wanted the same dead nodes.
 * Writes count only in traffic without reads, since they fail as soon as a quorum is missing.
 */
const MIN_READS = 15;
/**
 * How often a read counts, by its error. Every key depends on metadata, and a read times out only after it has tried
 * other replicas and gateways.
 */
const WEIGHT_BY_ERROR: Readonly<Record<string, number>> = { 'metadata-unavailable': 5, timeout: 3 };
/** An outage with fewer reads needs the store to be down for this share of it. The rest is the clients' backoff. */
const MIN_DOWN_SHARE = 0.5;
const READS: ReadonlySet<string> = new Set(['get', 'head', 'list']);

interface Run {
  readonly warmupMs: number;
  readonly durationMs: number;
  readonly isClosedLoop: boolean;
}

/** A stretch of time that may turn out to be an outage. */
interface CandidatePeriod {
  readonly fromMs: number;
  requests: number;
  reads: number;
  /** The time in which some request was waiting. */
  waitedMs: number;
  /** The latest stretch in which the store was mostly down, and for how long it was. */
  down: { readonly fromMs: number; ms: number } | undefined;
  ok: number;
  failed: number;
  /** Requests that were sent, less {@link SENT_PER_SUCCESS} for each success. The outage ends where this peaks. */
  score: number;
  peakScore: number;
  /** Whether the period, up to its peak, ends in an outage. */
  isOutage: boolean;
}

/**
 * Finds the longest period in which requests were waiting or failing and almost none succeeded, and that either
 * many reads or the store's true state show to be an outage. It uses Kadane's maximum-subarray scan.
 */
export class LongestOutageFinder {
  readonly #run: Run;
  readonly #sent = new Uint32Array(KEPT_SLOTS);
  readonly #ok = new Uint32Array(KEPT_SLOTS);
  readonly #failed = new Uint32Array(KEPT_SLOTS);
  readonly #readsSent = new Uint32Array(KEPT_SLOTS);
  readonly #readsEnded = new Uint32Array(KEPT_SLOTS);
  /** The times at which the store went down and came back, in turn, and how many of them the scan has passed. */
  readonly #turnsMs: number[] = [];
  #turnsPassed = 0;
  #hasReads = false;
  #waitingReads = 0;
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
  record({ op, status, latencyMs, error = '' }: EndedOperation, nowMs: number, requests = 1): void {
    const isOk = status === 'ok';
    const ended = Math.floor(nowMs / SLOT_MS);
    while (this.#slot <= ended - KEPT_SLOTS) this.#judgeSlot();
    const sent = Math.max(this.#slot, Math.floor((nowMs - latencyMs) / SLOT_MS));
    addToSlot(this.#sent, sent, requests);
    addToSlot(isOk ? this.#ok : this.#failed, ended, requests);
    if (isOk && latencyMs < this.#fastestMs) this.#fastestMs = latencyMs;
    if (!READS.has(op)) return;
    const reads = requests * (WEIGHT_BY_ERROR[error] ?? 1);
    this.#hasReads = true;
    addToSlot(this.#readsSent, sent, reads);
    addToSlot(this.#readsEnded, ended, reads);
  }

  setStoreDown(isDown: boolean, nowMs: number): void {
    if (isDown !== (this.#turnsMs.length % 2 === 1)) this.#turnsMs.push(nowMs);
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
    const reads = takeSlot(this.#readsSent, slot);
    const waitingReads = this.#waitingReads;
    this.#waitingReads += reads - takeSlot(this.#readsEnded, slot);
    const fromMs = slot * SLOT_MS;
    const isDown = this.#isStoreDownAt(fromMs);
    if ((waiting + sent === 0 && !isDown) || fromMs < this.#run.warmupMs || fromMs >= this.#run.durationMs) return;
    // Reads that later ones have overtaken prove nothing, unless they keep the users of a closed loop from sending.
    this.#period ??= newPeriod(fromMs, waiting, this.#run.isClosedLoop ? waitingReads : 0);
    const period = this.#period;
    period.down = withSlot(period.down, fromMs, isDown);
    if (waiting + sent > 0) period.waitedMs += SLOT_MS;
    period.reads += reads;
    period.requests += sent;
    period.ok += ok;
    period.failed += failed;
    period.score += sent - SENT_PER_SUCCESS * ok;
    if (period.score >= period.peakScore) this.#extend(period, Math.min(this.#run.durationMs, fromMs + SLOT_MS));
    else if (period.score < Math.max(0, period.peakScore - SENT_PER_SUCCESS * MAX_EXTRA_SUCCESSES))
      this.#period = undefined;
  }

  #isStoreDownAt(timeMs: number): boolean {
    while ((this.#turnsMs[this.#turnsPassed] ?? Infinity) <= timeMs) this.#turnsPassed += 1;
    return this.#turnsPassed % 2 === 1;
  }

  #extend(period: CandidatePeriod, toMs: number): void {
    const { requests, reads, waitedMs, down, ok, failed } = period;
    const isShownByRequests = (this.#hasReads ? reads : requests) >= MIN_READS;
    const fromMs = isShownByRequests ? period.fromMs : (down?.fromMs ?? toMs);
    const usualMs = Number.isFinite(this.#fastestMs) ? MIN_WAIT_RATIO * this.#fastestMs : 0;
    const isFelt = failed > 0 || waitedMs >= Math.max(MIN_OUTAGE_MS, usualMs);
    period.peakScore = period.score;
    period.isOutage = isFelt && toMs - fromMs >= MIN_OUTAGE_MS;
    if (period.isOutage && toMs - fromMs > outageLengthMs(this.#longest)) this.#longest = { fromMs, toMs, ok };
  }
}

function newPeriod(fromMs: number, requests: number, reads: number): CandidatePeriod {
  return {
    fromMs,
    requests,
    reads,
    waitedMs: 0,
    down: undefined,
    ok: 0,
    failed: 0,
    score: 0,
    peakScore: 0,
    isOutage: false,
  };
}

/** Adds a slot to a stretch in which the store was mostly down, or ends the stretch if that is no longer so. */
function withSlot(down: CandidatePeriod['down'], slotMs: number, isDown: boolean): CandidatePeriod['down'] {
  const current = down && down.ms >= MIN_DOWN_SHARE * (slotMs - down.fromMs) ? down : undefined;
  return isDown ? { fromMs: current?.fromMs ?? slotMs, ms: (current?.ms ?? 0) + SLOT_MS } : current;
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
