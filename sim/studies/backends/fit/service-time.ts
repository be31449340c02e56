import { mean, min, quantile } from 'simple-statistics';
import { ln } from '../../../base/math.ts';
import { firstWhere } from '../../../traffic/trace/sorted-order.ts';
import type { Period } from '../log/period.ts';
import { changePoints } from './change-points.ts';
import type { SlotTimes } from './slots.ts';

/** A period in which service takes `factor` times as long. */
export interface SlowPeriod extends Period {
  readonly factor: number;
}

export interface FittedServiceTime {
  /** The mean service time outside slow periods. `percentiles` describes the same times. */
  readonly meanMs: number;
  readonly percentiles: Readonly<Record<string, number>>;
  readonly slowPeriods: readonly SlowPeriod[];
}

/** Logs round to whole milliseconds, so a logged 0 is taken as this service time. */
const MIN_SERVICE_MS = 0.3;
/** A period counts as slow only if its mean service time is at least this multiple of the normal one. */
const MIN_PERIOD_FACTOR = 1.15;
/**
 * With fewer samples outside slow periods, the samples inside are rescaled and also used for the distribution's shape.
 */
const MIN_SHAPE_SAMPLES = 200;
/** A backend is reported as slow from this multiple of its peers' service time. */
const MIN_SLOW_FACTOR = 1.4;
/**
 * A slow period that adds less service time than this, such as one second at half speed, is replayed but not reported.
 */
const MIN_LOST_MS = 1_500;

/**
 * Fits a backend's service time distribution and its slow periods. `services` must be non-empty and in order of time.
 */
export function fitServiceTime(services: readonly SlotTimes[], endMs: number): FittedServiceTime {
  const floorMs = Math.max(MIN_SERVICE_MS, min(services.map(({ waitMs, serviceMs }) => waitMs + serviceMs)));
  const times = services.map(({ serviceMs }) => Math.max(floorMs, serviceMs));
  // A slow period at the end of the log lasts until the backend's queue has drained.
  const drainedMs = services.reduce((last, { startMs, serviceMs }) => Math.max(last, startMs + serviceMs), endMs);
  const cuts = changePoints(times.map((ms) => ln(1 + ms)));
  const edges = cuts.map((at) => mean(services.slice(at - 1, at + 1).map(({ startMs }) => startMs)));
  const levels = [0, ...cuts].map((from, i) => {
    const ms = times.slice(from, cuts[i]);
    return { fromMs: edges[i - 1] ?? 0, untilMs: edges[i] ?? drainedMs, ms, meanMs: mean(ms) };
  });
  const limitMs = MIN_PERIOD_FACTOR * min(levels.map(({ meanMs }) => meanMs));
  const usual = levels.filter(({ meanMs }) => meanMs < limitMs).flatMap(({ ms }) => ms);
  const meanMs = mean(usual);
  const scaled = () => levels.flatMap((level) => level.ms.map((ms) => (ms * meanMs) / level.meanMs));
  return {
    meanMs,
    percentiles: percentilesOf(usual.length >= MIN_SHAPE_SAMPLES ? usual : scaled()),
    slowPeriods: levels
      .filter((level) => level.meanMs >= limitMs && level.untilMs > level.fromMs)
      .map(({ fromMs, untilMs, ...level }) => ({ fromMs, untilMs, factor: level.meanMs / meanMs })),
  };
}

/**
 * The simulator interpolates linearly between percentiles, so more of them are taken in the tail, where the curve
 * bends.
 */
function percentilesOf(times: number[]): Readonly<Record<string, number>> {
  const shares = Array.from({ length: 18 }, (_, i) => i / 20);
  for (let above = 0.1; above * times.length > 0.5; above *= 0.7) shares.push(1 - above);
  shares.push(1);
  const entry = (ms: number, i: number) => [
    `p${Number((100 * (shares[i] ?? 0)).toFixed(3))}`,
    Number(ms.toPrecision(3)),
  ];
  return Object.fromEntries(quantile(times, shares).map(entry));
}

/**
 * Finds the periods in which a backend was slower than its peers. A slowdown of all backends at once does not count.
 */
export function findSlowPeriods(
  own: FittedServiceTime,
  services: readonly SlotTimes[],
  peers: readonly (readonly SlotTimes[])[],
  endMs: number,
): readonly SlowPeriod[] {
  const edges = [...new Set([0, ...own.slowPeriods.flatMap(({ fromMs, untilMs }) => [fromMs, untilMs])])];
  const relative = edges.flatMap((fromMs, i) => {
    const untilMs = Math.min(edges[i + 1] ?? endMs, endMs);
    const others = peers.flatMap((each) => meanTimesWithin(each, { fromMs, untilMs }) ?? []);
    if (others.length === 0) return [];
    // The peers' 30th percentile is used instead of the median, since half of the backends may be slow.
    const usual = (time: 'serviceMs' | 'loggedMs') =>
      Math.max(
        1,
        quantile(
          others.map((each) => each[time]),
          0.3,
        ),
      );
    // If backends do not behave as queues, the derived service times are artefacts, so the logged latencies must agree.
    const loggedMs = meanTimesWithin(services, { fromMs, untilMs })?.loggedMs ?? 0;
    if (loggedMs < MIN_PERIOD_FACTOR * usual('loggedMs')) return [];
    const ownMs = own.meanMs * (own.slowPeriods.find((period) => period.fromMs === fromMs)?.factor ?? 1);
    return { fromMs, untilMs, factor: ownMs / usual('serviceMs') };
  });
  return significantPeriods(relative);
}

/** The periods in which all backends were slow at once. */
export function periodsWhenAllWereSlow(all: readonly FittedServiceTime[]): readonly Period[] {
  const overlap = (a: Period, b: Period) => ({
    fromMs: Math.max(a.fromMs, b.fromMs),
    untilMs: Math.min(a.untilMs, b.untilMs),
  });
  return all
    .map(({ slowPeriods }): readonly Period[] => significantPeriods(slowPeriods))
    .reduce((common, own) =>
      common
        .flatMap((a) => own.map((b) => overlap(a, b)))
        .filter(({ fromMs, untilMs }) => untilMs - fromMs >= MIN_LOST_MS),
    );
}

/** Keeps the slow periods that are worth reporting, and merges adjacent ones. */
function significantPeriods(slowPeriods: readonly SlowPeriod[]): readonly SlowPeriod[] {
  const slow: SlowPeriod[] = [];
  for (const period of slowPeriods.filter(({ factor }) => factor >= MIN_SLOW_FACTOR)) {
    const before = slow.at(-1)?.untilMs === period.fromMs ? slow.pop() : undefined;
    slow.push(before === undefined ? period : mergePeriods(before, period));
  }
  return slow.filter(({ fromMs, untilMs, factor }) => (factor - 1) * (untilMs - fromMs) >= MIN_LOST_MS);
}

function meanTimesWithin(services: readonly SlotTimes[], { fromMs, untilMs }: Period) {
  const at = (ms: number) => firstWhere(0, services.length, (i) => (services[i]?.startMs ?? 0) >= ms);
  const within = services.slice(at(fromMs), at(untilMs));
  if (within.length === 0) return undefined;
  return {
    serviceMs: mean(within.map(({ serviceMs }) => Math.max(0, serviceMs))),
    loggedMs: mean(within.map(({ waitMs, serviceMs }) => waitMs + serviceMs)),
  };
}

function mergePeriods(first: SlowPeriod, second: SlowPeriod): SlowPeriod {
  const area = ({ fromMs, untilMs, factor }: SlowPeriod) => factor * (untilMs - fromMs);
  const fromMs = first.fromMs;
  const untilMs = second.untilMs;
  return { fromMs, untilMs, factor: (area(first) + area(second)) / (untilMs - fromMs) };
}
