import { sum } from 'simple-statistics';
import { roundValue } from '../../record/round.ts';
import { DEFAULT_CLIENT_P99_LIMIT_MS } from '../../store/metadata/config.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import type { Trial } from '../trial-input.ts';
import type { LongRunSnapshot } from './moment.ts';
import { metadataSettingsOf } from './start/settings.ts';
import { type TrafficWindowResult, totalThrottledRate } from './window.ts';

/** Transfers that reach this share of the flow model's rate count as not throttled. */
const MIN_UNTHROTTLED_SHARE = 0.9;
/** Above this share of the limit, a window may have been too short to meet a second in which p99 passes it. */
const NEAR_LIMIT_SHARE = 0.5;

/** The rate at which the latency limit settles for each transfer of a moment; undefined if it does not slow them. */
export function throttledRatePerTransfer(
  trial: Trial,
  plan: TrafficPlan,
  moment: LongRunSnapshot,
  window: TrafficWindowResult,
): number | undefined {
  const { transfers } = metadataSettingsOf(trial.variant.scenario.cluster);
  const { leastBytesPerSecond, clientP99LimitMs = DEFAULT_CLIENT_P99_LIMIT_MS } = transfers;
  const isNear = (window.record.figures['getP99Ms']?.value ?? 0) > NEAR_LIMIT_SHARE * clientP99LimitMs;
  if (moment.transfers.length === 0 || !(window.isThrottled || isNear)) return undefined;
  const rates = moment.transfers.map(({ bytesPerS }) => bytesPerS);
  const total = totalThrottledRate(trial, plan, moment);
  if (total === undefined || total >= MIN_UNTHROTTLED_SHARE * sum(rates)) return undefined;
  return roundValue(Math.max(leastBytesPerSecond, limitForTotal(rates, total)));
}

/** The limit under which the rates add up to `total`. It is above their mean if disks keep some of them lower. */
function limitForTotal(rates: readonly number[], total: number): number {
  let left = total;
  for (const [slower, rate] of rates.toSorted((a, b) => a - b).entries()) {
    const share = left / (rates.length - slower);
    if (share <= rate) return share;
    left -= rate;
  }
  return Math.max(...rates);
}
