import { sum } from 'simple-statistics';
import { roundValue } from '../../../record/round.ts';
import { DEFAULT_CLIENT_P99_LIMIT_MS } from '../../../store/metadata/config.ts';
import type { Intensity, TrafficPart } from '../../../traffic/course/traffic-course.ts';
import { differenceOf, trafficOfWindow } from '../../demand/window-length.ts';
import type { Trial } from '../../trial-input.ts';
import type { Throttle } from '../long-run.ts';
import { isAtLeast, type LongRunSnapshot, ratesOf } from '../moment.ts';
import { metadataSettingsOf } from '../start/settings.ts';
import type { Measurement } from './measurements.ts';
import type { WindowPlayer } from './window-player.ts';

/** Transfers that reach this share of the flow model's rate count as not throttled. */
const MIN_UNTHROTTLED_SHARE = 0.9;
/** Above this share of the limit, a window may have been too short to meet a second in which p99 passes it. */
const NEAR_LIMIT_SHARE = 0.5;
/** Loads that differ by less than this share get the same rate. */
const SIMILAR_LOAD = 0.2;
/** Each further rate costs a long window. Past this number, a load gets the rate of the nearest one. */
const MAX_MEASURED_RATES = 8;

/** How the latency limit slows the transfers under each load; undefined if it does not even at the busiest moment. */
export function measureThrottle(trial: Trial, busiest: Measurement, player: WindowPlayer): Throttle | undefined {
  const { scenario } = trial.variant;
  const { leastBytesPerSecond, clientP99LimitMs = DEFAULT_CLIENT_P99_LIMIT_MS } = metadataSettingsOf(
    scenario.cluster,
  ).transfers;
  const rateOf = (plan: TrafficPart, snapshot: LongRunSnapshot) =>
    Math.max(leastBytesPerSecond, settledRatePerTransfer(player, plan, snapshot));
  const shareOfLimit = busiest.shareOfLimit ?? (busiest.figures['getP99Ms']?.value ?? 0) / clientP99LimitMs;
  const isNear = shareOfLimit > NEAR_LIMIT_SHARE;
  const bytesPerS = busiest.isThrottled || isNear ? rateOf(busiest.plan, busiest.snapshot) : Infinity;
  if (bytesPerS === Infinity) return undefined;
  const known = [{ intensity: busiest.moment.intensity, bytesPerS }];
  const rateAt: Throttle['rateAt'] = ({ intensity, trafficAtMs, snapshot }) => {
    const isHeavier = (other: Intensity) => isAtLeast(ratesOf(other), ratesOf(intensity), 1);
    if (known.some((each) => each.bytesPerS === Infinity && isHeavier(each.intensity))) return Infinity;
    const gapTo = (each: (typeof known)[number]) => differenceOf(each.intensity, intensity) / intensity.perS;
    const nearest = known.reduce((a, b) => (gapTo(b) < gapTo(a) ? b : a));
    if (gapTo(nearest) <= SIMILAR_LOAD || known.length >= MAX_MEASURED_RATES) return nearest.bytesPerS;
    const measured = rateOf(trafficOfWindow(scenario, busiest.plan.course, trafficAtMs), snapshot());
    known.push({ intensity, bytesPerS: measured });
    return measured;
  };
  return { bytesPerS, rateAt };
}

/** The rate at which the latency limit settles for each transfer of a moment; Infinity if it does not slow them. */
function settledRatePerTransfer(player: WindowPlayer, plan: TrafficPart, snapshot: LongRunSnapshot): number {
  if (snapshot.transfers.length === 0) return Infinity;
  const rates = snapshot.transfers.map(({ bytesPerS }) => bytesPerS);
  const total = player.playUntilSettled(snapshot, plan);
  if (total === undefined || total >= MIN_UNTHROTTLED_SHARE * sum(rates)) return Infinity;
  return roundValue(limitForTotal(rates, total));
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
