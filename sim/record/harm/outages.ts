import type { Outage } from '../schema.ts';

/** The resolution of an outage. Time buckets do not serve, because a longer run has wider ones. */
const SLOT_MS = 10;
/**
 * Only a request's answer tells when it was sent, so a slot is judged this many slots later: after 164 s. A request
 * that took longer counts as sent then.
 */
const KEPT_SLOTS = 1 << 14;
/** "Next to none": a cache may answer one request in twenty while the store is down. */
const SENT_PER_SUCCESS = 20;
/** This many successes beyond that share end an outage, however long it has been. */
const MAX_EXTRA_SUCCESSES = 5;
const MIN_OUTAGE_MS = 100;
/** Large objects take their time, so mere waiting must last this many times as long as the fastest success. */
const MIN_WAIT_RATIO = 10;
/** In thin traffic, one slow request is no outage. A closed loop is exempt, since its users send no further ones. */
const MIN_REQUESTS = 3;

interface Run {
  readonly warmupMs: number;
  readonly durationMs: number;
  readonly isClosedLoop: boolean;
}

/** A stretch of time that may turn out to be an outage. */
interface Spell {
  readonly fromMs: number;
  requests: number;
  ok: number;
  failed: number;
  /** Requests that were sent, less {@link SENT_PER_SUCCESS} for each success. The outage ends where this peaks. */
  score: number;
  peakScore: number;
  /** Whether it has become long enough to count. */
  isOutage: boolean;
}

/**
 * Finds the longest time in which requests were waiting or failing, and next to none succeeded, in constant memory.
 * The scan is that for a maximum subarray (Kadane).
 */
export class Outages {
  readonly #run: Run;
  readonly #sent = new Uint32Array(KEPT_SLOTS);
  readonly #ok = new Uint32Array(KEPT_SLOTS);
  readonly #failed = new Uint32Array(KEPT_SLOTS);
  /** The first slot that has not been judged. */
  #slot = 0;
  #waiting = 0;
  #fastestMs = Number.POSITIVE_INFINITY;
  #spell: Spell | undefined;
  #longest: Outage | undefined;

  constructor(run: Run) {
    this.#run = run;
  }

  /** Counts requests that have just ended. Call it in order of time. */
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
    return { longest: this.#longest, isOngoing: this.#spell?.isOutage === true };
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
    this.#spell ??= { fromMs, requests: waiting, ok: 0, failed: 0, score: 0, peakScore: 0, isOutage: false };
    const spell = this.#spell;
    spell.requests += sent;
    spell.ok += ok;
    spell.failed += failed;
    spell.score += sent - SENT_PER_SUCCESS * ok;
    if (spell.score >= spell.peakScore) this.#extend(spell, Math.min(this.#run.durationMs, fromMs + SLOT_MS));
    else if (spell.score < Math.max(0, spell.peakScore - SENT_PER_SUCCESS * MAX_EXTRA_SUCCESSES))
      this.#spell = undefined;
  }

  #extend(spell: Spell, toMs: number): void {
    const { fromMs, requests, ok, failed } = spell;
    const lengthMs = toMs - fromMs;
    const hasAnySuccess = Number.isFinite(this.#fastestMs);
    spell.peakScore = spell.score;
    spell.isOutage ||=
      lengthMs >= MIN_OUTAGE_MS &&
      (failed > 0 || !hasAnySuccess || lengthMs >= MIN_WAIT_RATIO * this.#fastestMs) &&
      (requests >= MIN_REQUESTS || this.#run.isClosedLoop);
    if (spell.isOutage && lengthMs > outageLengthMs(this.#longest)) this.#longest = { fromMs, toMs, ok };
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
