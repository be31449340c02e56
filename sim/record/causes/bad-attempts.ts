import type { NodeId } from '../../host.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { ExplainingEvent } from '../../store/interventions.ts';
import type { BadAttempt } from './blame.ts';
import { CutOffGatewayDetector } from './cut-off-gateways.ts';

/** Limits on the number of attempts that are kept in memory. */
const MAX_KEYS = 10_000;
const MAX_ATTEMPTS_PER_KEY = 32;
/** Absorbs the rounding of times that were computed from latencies. */
const SLACK_MS = 1e-6;
/** A gateway times out later than its client, by the request's transit time. This constant bounds that lag. */
const MAX_LAG_MS = 250;

/** The slow or failed attempts of a finished operation. Gateways may still report more until `untilMs`. */
export interface BadAttemptTrail {
  readonly attempts: BadAttempt[];
  readonly untilMs: number;
}

interface OpenTrail extends BadAttemptTrail {
  readonly fromMs: number;
  readonly toMs: number;
}

interface OfKey {
  readonly attempts: BadAttempt[];
  open: OpenTrail[];
}

/** Remembers the recent slow and failed attempts by key. */
export class BadAttemptTracker {
  readonly #longMs: number;
  #byKey = new Map<string, OfKey>();
  #olderByKey = new Map<string, OfKey>();
  readonly #cutOff = new CutOffGatewayDetector();

  /** @param longMs - An attempt that takes this long is slow. */
  constructor(longMs: number) {
    this.#longMs = longMs;
  }

  onAttempt(gateway: NodeId, event: Extract<StoreEvent, { kind: 'attempt' }>, nowMs: number): void {
    const { key = '', backend, outcome, latencyMs } = event;
    const fromMs = nowMs - latencyMs;
    if (outcome === 'ok') this.#cutOff.onServed(gateway, backend, fromMs);
    const how = outcome === 'failed' ? 'error' : outcome === 'timeout' ? 'timeout' : 'slow';
    if (how === 'slow' && latencyMs < this.#longMs) return;
    const isUnanswered = outcome === 'timeout' || outcome === 'cancelled';
    const isCutOff = isUnanswered && this.#cutOff.onUnanswered(gateway, backend, fromMs);
    const attempt: BadAttempt = { role: 'data', how, node: backend, gateway, fromMs, toMs: nowMs };
    this.#remember(key, isCutOff ? { ...attempt, role: 'gateway', node: gateway } : attempt);
  }

  onGatewaySilent(event: Extract<ExplainingEvent, { kind: 'gateway-silent' }>, nowMs: number): void {
    const { key, gateway, isTimeout, waitedMs } = event;
    const how = isTimeout ? 'timeout' : 'error';
    this.#remember(key, { role: 'gateway', how, node: gateway, gateway, fromMs: nowMs - waitedMs, toMs: nowMs });
  }

  /** Returns the slow or failed attempts on a key that began during an operation that has just ended. */
  trailOf(key: string, calledMs: number, nowMs: number): BadAttemptTrail {
    const ofKey = this.#ofKey(key);
    const fromMs = calledMs - SLACK_MS;
    const attempts = ofKey.attempts.filter((attempt) => attempt.fromMs >= fromMs);
    const unanswered = attempts.findLast(({ role, how }) => role === 'gateway' && how === 'timeout');
    if (unanswered === undefined) return { attempts, untilMs: nowMs };
    const trail = { attempts, fromMs, toMs: nowMs, untilMs: unanswered.toMs + MAX_LAG_MS };
    if (ofKey.open.push(trail) > MAX_ATTEMPTS_PER_KEY) ofKey.open.shift();
    return trail;
  }

  #ofKey(key: string): OfKey {
    return this.#byKey.get(key) ?? this.#olderByKey.get(key) ?? { attempts: [], open: [] };
  }

  #remember(key: string, attempt: BadAttempt): void {
    const ofKey = this.#ofKey(key);
    if (ofKey.attempts.push(attempt) > MAX_ATTEMPTS_PER_KEY) ofKey.attempts.shift();
    if (ofKey.open.length > 0 && attempt.role === 'data') {
      ofKey.open = ofKey.open.filter(({ untilMs }) => attempt.toMs < untilMs);
      for (const { attempts, fromMs, toMs } of ofKey.open)
        if (attempt.fromMs >= fromMs && attempt.fromMs < toMs) attempts.push({ ...attempt, toMs });
    }
    if (this.#byKey.set(key, ofKey).size < MAX_KEYS) return;
    this.#olderByKey = this.#byKey;
    this.#byKey = new Map();
  }
}
