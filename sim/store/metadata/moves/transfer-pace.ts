import type { NodeId } from '../../../host.ts';
import type { HealthReport } from '../../messages/metadata.ts';
import { DEFAULT_CLIENT_P99_LIMIT_MS, type MetadataSettings } from '../config.ts';

/** Older reports are ignored. */
const reportMs = 3_000;
/** Minimum interval between changes, so that the effect of one can be measured. */
export const PACE_STEP_MS = 1_000;
/** With fewer gets in a window a p99 is the slowest of a few. */
const minGets = 20;
/** Balance waits until p99 has been below this share of its limit for a while. */
const resumeShare = 0.8;
const resumeAfterMs = 3_000;

interface Latency {
  readonly p99Ms: number;
  readonly reportedMs: number;
}

/**
 * Limits the rate of transfers so that clients do not suffer: halved in each second in which the p99 of gets is over
 * its limit, and raised step by step while it is not, within bounds (additive increase, multiplicative decrease; Chiu
 * and Jain, 1989).
 */
export class TransferPace {
  readonly #settings: MetadataSettings['transfers'];
  readonly #byGateway = new Map<NodeId, Latency>();
  #steppedMs = Number.NEGATIVE_INFINITY;
  #overLimitMs = Number.NEGATIVE_INFINITY;
  bytesPerSecond: number;
  highestP99Ms = 0;
  /** Why no move for the sake of balance should begin; undefined if it may. */
  blocker: string | undefined;

  constructor(settings: MetadataSettings) {
    this.#settings = settings.transfers;
    this.bytesPerSecond = settings.transfers.bytesPerSecond;
  }

  onReport(gateway: NodeId, { getP99Ms, gets }: HealthReport, nowMs: number): void {
    if (getP99Ms !== undefined && gets >= minGets) this.#byGateway.set(gateway, { p99Ms: getP99Ms, reportedMs: nowMs });
  }

  /** Called in each round. @returns why the rate was lowered or fully restored; undefined otherwise. */
  step(nowMs: number): string | undefined {
    const { clientP99LimitMs = DEFAULT_CLIENT_P99_LIMIT_MS } = this.#settings;
    const { bytesPerSecond, leastBytesPerSecond, increaseBytesPerSecond } = this.#settings;
    const worstMs = this.#worst(nowMs);
    this.highestP99Ms = Math.max(this.highestP99Ms, worstMs);
    const reason = `p99 of client gets ${worstMs.toFixed(0)} ms, limit ${clientP99LimitMs} ms`;
    const over = worstMs > clientP99LimitMs;
    // Moves may be what relieves the clients, so they wait only for a limit that the user has chosen.
    const pauseAboveMs = this.#settings.clientP99LimitMs ?? Number.POSITIVE_INFINITY;
    if (worstMs > pauseAboveMs * (this.blocker === undefined ? 1 : resumeShare)) {
      this.#overLimitMs = nowMs;
      this.blocker = reason;
    } else if (nowMs - this.#overLimitMs > resumeAfterMs) this.blocker = undefined;
    if (nowMs - this.#steppedMs < PACE_STEP_MS) return undefined;
    const before = this.bytesPerSecond;
    if (!over && before === bytesPerSecond) return undefined;
    this.#steppedMs = nowMs;
    this.bytesPerSecond = over
      ? Math.min(bytesPerSecond, Math.max(leastBytesPerSecond, before / 2))
      : Math.min(bytesPerSecond, before + increaseBytesPerSecond);
    return this.bytesPerSecond < before || this.bytesPerSecond === bytesPerSecond ? reason : undefined;
  }

  #worst(nowMs: number): number {
    let worstMs = 0;
    for (const { p99Ms, reportedMs } of this.#byGateway.values()) {
      if (nowMs - reportedMs <= reportMs) worstMs = Math.max(worstMs, p99Ms);
    }
    return worstMs;
  }
}
