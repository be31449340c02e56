import type { Clock, Timers } from '../../../host.ts';
import type { GatewayMetrics } from '../metrics.ts';
import type { AttemptVerdict } from '../traffic-window.ts';
import type { PooledBackend } from './backend-pool.ts';

/** A policy that does nothing, and why. */
export interface SwitchedOff {
  readonly policy: string;
  readonly why: string;
}

/**
 * Judges backends by this gateway's own requests. It may exclude a backend (a bit in `exclusions`) or lower the weight
 * that balancers see (`ramp`), so it works with any balancer. One instance for each gateway.
 */
export interface BackendPolicy {
  readonly name: string;
  /** Why its rule can do nothing with the present table; undefined where it can. */
  readonly offBecause?: string | undefined;
  /** The table changed: all backends of the new one. What it lacks has left, and may still have requests that end. */
  update(table: readonly PooledBackend[]): void;
  /** A request is about to be sent. */
  sent?(backend: PooledBackend): void;
  /** A request that was sent at `sentMs` ended. */
  ended?(backend: PooledBackend, verdict: AttemptVerdict, sentMs: number): void;
  /** A policy or passive health has readmitted the backend. */
  returned?(backend: PooledBackend): void;
}

/** What a policy may use of its gateway. */
export interface PolicyContext {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly metrics: GatewayMetrics;
  /** True once a newer instance has replaced this one. */
  readonly isRetired: boolean;
  /** Excludes a backend or readmits it, reports why, and counts the healthy backends again. */
  exclude(backend: PooledBackend, bit: number, policy: string, chose: string, why: string): void;
  readmit(backend: PooledBackend, bit: number, policy: string, chose: string, why: string): void;
  /** Reports a change that excludes no backend. */
  decide(policy: string, subject: string, chose: string, why: string): void;
  /** Does passive health leave this backend out now, whatever the policies say? */
  isLeftOut(backend: PooledBackend): boolean;
  /** The ramps have changed. */
  reweigh(): void;
}
