import { percent } from '../../../base/units.ts';
import type { TimerHandler } from '../../../host.ts';
import type { AttemptVerdict } from '../traffic-window.ts';
import { EJECTED, type PooledBackend } from './backend-pool.ts';
import type { OutlierEjectionConfig } from './config.ts';
import type { BackendPolicy, PolicyContext } from './policy.ts';

interface History {
  readonly backend: PooledBackend;
  /** Counts in the current interval. */
  successes: number;
  faults: number;
  /** Consecutive faults. */
  faultsInARow: number;
  ejectedMs: number;
  /** Multiplies the base ejection time. It falls by one for each interval without an ejection. */
  multiplier: number;
}

const NAME = 'outlier-ejection';

/**
 * Stops reads from a backend that fails more than its peers: at once after a number of consecutive faults, or at the
 * end of an interval when its success rate is far below the mean or its share of failures is beyond a limit. An
 * ejection lasts for the base time multiplied by the number of recent ejections. At most a fixed share of the backends
 * is ejected: what looks like many outliers is an overload, which ejection would make worse.
 *
 * Source: Envoy's outlier detection, in the form that gRPC gave it (gRFC A50): order of the checks, limit, growth and
 * decay of the multiplier. Consecutive faults are Envoy's `consecutive_5xx`, which gRPC leaves out. Envoy 1.28 made the
 * limit strict, so that with the default of a tenth none of nine nodes is ejected; since 1.31 `always_eject_one_host`
 * allows one all the same: see `alwaysEjectOne`.
 */
export class OutlierEjection implements BackendPolicy, TimerHandler {
  readonly name = NAME;
  readonly #context: PolicyContext;
  readonly #config: OutlierEjectionConfig;
  #records = new Map<PooledBackend, History>();
  #ejected = 0;

  constructor(context: PolicyContext, config: OutlierEjectionConfig) {
    this.#context = context;
    this.#config = config;
    context.timers.after(config.intervalMs, this, 0);
  }

  get offBecause(): string | undefined {
    const { size } = this.#records;
    if (this.#ejected > 0 || this.#mayEject()) return undefined;
    return `${percent(this.#config.maxEjectedShare)} of ${size} data nodes may be out, which is less than one`;
  }

  update(table: readonly PooledBackend[]): void {
    this.#records = new Map(table.map((backend) => [backend, this.#records.get(backend) ?? recordOf(backend)]));
    this.#ejected = table.filter(({ exclusions }) => (exclusions & EJECTED) !== 0).length;
  }

  ended(backend: PooledBackend, verdict: AttemptVerdict): void {
    const record = this.#records.get(backend);
    if (record === undefined || verdict === 'nothing') return;
    if (verdict === 'success') {
      record.successes += 1;
      record.faultsInARow = 0;
      return;
    }
    record.faults += 1;
    record.faultsInARow += 1;
    const { consecutiveFaults } = this.#config;
    if (consecutiveFaults === 0 || record.faultsInARow < consecutiveFaults) return;
    this.#eject(record, `${record.faultsInARow} faults in a row`);
    // The counter resets even if the ejection limit prevents this ejection.
    record.faultsInARow = 0;
  }

  /** An interval is over. */
  onTimer(): void {
    if (this.#context.isRetired) return;
    this.#judgeSuccessRates();
    this.#judgeFailureShares();
    for (const record of this.#records.values()) {
      if ((record.backend.exclusions & EJECTED) !== 0) this.#returnIfDue(record);
      else if (record.multiplier > 0) record.multiplier -= 1;
      record.successes = 0;
      record.faults = 0;
    }
    this.#context.timers.after(this.#config.intervalMs, this, 0);
  }

  #judgeSuccessRates(): void {
    const { minimumRequests, minimumBackends, stdevFactor } = this.#config.successRate;
    if (stdevFactor === 0) return;
    const judged = this.#withVolume(minimumRequests);
    if (judged.length < minimumBackends) return;
    const threshold = successRateThreshold(judged.map(successRateOf), stdevFactor);
    for (const record of judged) {
      const rate = successRateOf(record);
      if (rate < threshold)
        this.#eject(
          record,
          `success rate ${percent(toPermille(rate))}, accepted among its peers: ${percent(toPermille(threshold))}`,
        );
    }
  }

  #judgeFailureShares(): void {
    const { minimumRequests, minimumBackends, threshold } = this.#config.failureShare;
    if (threshold === 1) return;
    const judged = this.#withVolume(minimumRequests);
    if (judged.length < minimumBackends) return;
    for (const record of judged) {
      const share = 1 - successRateOf(record);
      if (share > threshold)
        this.#eject(record, `${percent(toPermille(share))} failed, accepted: ${percent(toPermille(threshold))}`);
    }
  }

  /** The histories of backends with at least `minimum` requests, in table order. */
  #withVolume(minimum: number): readonly History[] {
    return [...this.#records.values()].filter(({ successes, faults }) => successes + faults >= minimum);
  }

  #eject(record: History, why: string): void {
    const { backend } = record;
    if ((backend.exclusions & EJECTED) !== 0) return;
    if (!this.#mayEject()) return;
    this.#ejected += 1;
    record.ejectedMs = this.#context.clock.nowMs();
    record.multiplier += 1;
    this.#context.metrics.ejections += 1;
    this.#context.exclude(backend, EJECTED, NAME, 'eject', `${why}; out for ${this.#outForMs(record)} ms`);
  }

  /** Whether the ejection limit allows one more. */
  #mayEject(): boolean {
    const { maxEjectedShare, alwaysEjectOne } = this.#config;
    if (alwaysEjectOne === undefined) return this.#ejected < maxEjectedShare * this.#records.size;
    return (alwaysEjectOne && this.#ejected === 0) || (this.#ejected + 1) / this.#records.size <= maxEjectedShare;
  }

  #returnIfDue(record: History): void {
    const outMs = this.#context.clock.nowMs() - record.ejectedMs;
    if (outMs < this.#outForMs(record)) return;
    this.#ejected -= 1;
    record.faultsInARow = 0;
    this.#context.readmit(record.backend, EJECTED, NAME, 'return', `it was out for ${outMs} ms`);
  }

  #outForMs({ multiplier }: History): number {
    const { baseEjectionMs, maxEjectionMs } = this.#config;
    return Math.min(baseEjectionMs * multiplier, Math.max(baseEjectionMs, maxEjectionMs));
  }
}

function recordOf(backend: PooledBackend): History {
  return { backend, successes: 0, faults: 0, faultsInARow: 0, ejectedMs: 0, multiplier: 0 };
}

function successRateOf({ successes, faults }: History): number {
  return successes / (successes + faults);
}

/**
 * The success rate below which a backend is an outlier among its peers: mean − factor × standard deviation of all
 * rates.
 *
 * Source: Envoy, outlier detection by success rate (`success_rate_stdev_factor`, which is in thousandths there); the
 * deviation is that of the population, as in gRFC A50.
 *
 * @param rates - One a backend, 0 to 1; at least one.
 */
export function successRateThreshold(rates: readonly number[], stdevFactor: number): number {
  const mean = rates.reduce((sum, rate) => sum + rate, 0) / rates.length;
  const variance = rates.reduce((sum, rate) => sum + (rate - mean) * (rate - mean), 0) / rates.length;
  return mean - stdevFactor * Math.sqrt(variance);
}

function toPermille(share: number): number {
  return Math.round(share * 1_000) / 1_000;
}
