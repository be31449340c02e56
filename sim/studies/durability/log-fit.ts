import { max, min, sumSimple } from 'simple-statistics';
import { UserError } from '../../base/errors.ts';
import { log2 } from '../../base/math.ts';
import { parseDuration } from '../../base/units.ts';
import type { LoggedFailure } from '../../experiment/faults/failure.ts';
import { independentFailures } from './hazards.ts';
import { DAY_MS, type Hazard, YEAR_MS } from './model.ts';
import { binomialChance, poissonInterval } from './statistics.ts';

const DISK_WORDS = ['disk', 'drive', 'ssd', 'hdd', 'nvme'];

/** A log does not say which outages destroyed data. These rules are an assumption, which the answer states. */
export const DEFAULT_DESTROY_RULES = ['no-end', '24h', ...DISK_WORDS];

/** Matches outage causes such as "disk full", which leave the data intact. "Full disk failure" does not match. */
const OUT_OF_SPACE = / (full(?! (disk|drive) \p{L})|space|quota|enospc) /u;

/**
 * The share of removed machines that never returned, assumed for logs in Google's format without ADD events. It comes
 * from Google's cluster trace of 2011.
 */
const FINAL_REMOVAL_SHARE = 97 / 8_957;

/** Burst sizes with a smaller chance than this are left out of the model. */
const MIN_CHANCE = 1e-15;
const SMALL_SHARE = 0.1;

/** Failures that begin within this time of a first failure count as one burst. */
export const BURST_MS = 600_000;

/** The facts about a failure log that the user supplies, because the log does not state them. */
export interface FailureLogOptions {
  /** The rules for which outages destroy data: `all`, `no-end`, a minimum duration, or words in the cause. */
  readonly destroys?: readonly string[];
  /** The chance that an outage that matches a rule destroys data. */
  readonly share?: number;
  readonly machines?: number | undefined;
  /** The time that the log covers, in ms. */
  readonly period?: number;
}

export interface LogFit {
  readonly outages: number;
  readonly machines: number;
  readonly periodMs: number;
  readonly share: number;
  /** True if `share` is taken from Google's trace, because the log shows that machines return, but not which ones. */
  readonly isShareAssumed: boolean;
  /** The outages that match a rule, in order of time. Each destroys data with the chance `share`. */
  readonly destructive: readonly LoggedFailure[];
  /** For each rule, the number of destructive outages that it was the first to match. */
  readonly byRule: readonly { readonly rule: string; readonly count: number }[];
  /**
   * The causes of outages that count as destructive only because of a default word such as "disk", most frequent first.
   */
  readonly guessedCauses: readonly { readonly cause: string; readonly count: number }[];
  readonly perMachineYear: number;
  readonly singles: number;
  readonly bursts: readonly { readonly size: number; readonly count: number }[];
}

/**
 * Fits a failure rate and burst sizes to a log of outages.
 *
 * @param whole - The complete log, of which `logged` is a part. It determines the period covered.
 * @throws UserError if the options contradict the log, or the log is too short to give a rate.
 */
export function fitLog(logged: readonly LoggedFailure[], options: FailureLogOptions, whole = logged): LogFit {
  const hasEnds = whole.some(({ endMs }) => endMs !== null);
  const earlier = hasEnds
    ? []
    : logged.flatMap(({ earlierMs = [], ...last }) => earlierMs.map((startMs) => ({ ...last, startMs })));
  const failures = [...logged, ...earlier];
  const isShareAssumed = earlier.length > 0 && options.share === undefined;
  const { share = isShareAssumed ? FINAL_REMOVAL_SHARE : 1 } = options;
  const named = new Set(failures.map(({ node }) => node)).size;
  const starts = [...whole, ...earlier].map(({ startMs }) => startMs);
  const spanMs = max(starts) - min(starts);
  const { destroys = DEFAULT_DESTROY_RULES, machines = named, period: periodMs = spanMs } = options;
  if (machines < named)
    throw new UserError(`--machines: found ${machines}; accepted: at least the ${named} that the log names`);
  if (periodMs < spanMs)
    throw new UserError(`--period: found less than the log spans; accepted: ${Math.ceil(spanMs / DAY_MS)}d or more`);
  if (periodMs < DAY_MS)
    throw new UserError(
      '--period: the log covers less than a day, which gives no rate; accepted: the ' +
        'time for which it was kept, such as 90d',
    );
  const lastMs = max(whole.map(({ startMs, endMs }) => endMs ?? startMs));
  const ruleOf = (failure: LoggedFailure) => destroys.find((rule) => matchesRule(rule, failure, lastMs));
  const destructive = withoutRepeats(failures.filter((failure) => ruleOf(failure) !== undefined));
  // Without any end, the default `no-end` and a minimum duration match whatever has happened.
  const stated = destroys.filter((rule) => (rule === 'no-end' ? options.destroys : parseDuration(rule) === undefined));
  const isStated = (failure: LoggedFailure) => stated.some((rule) => matchesRule(rule, failure, lastMs));
  if (!hasEnds && options.share === undefined && !isShareAssumed && !destructive.every(isStated))
    throw new UserError(
      '--share: missing, but no outage in the log has an end, so the log does not show which destroyed data; ' +
        'accepted: the percentage that did, such as --share 2%, or --share 100% if all machines were lost for good',
    );
  const byRule = Map.groupBy(destructive, ruleOf);
  const guessed = options.destroys ? [] : DISK_WORDS.flatMap((word) => byRule.get(word) ?? []);
  const byCause = Map.groupBy(guessed, ({ cause }) => cause);
  return {
    outages: failures.length,
    machines,
    periodMs,
    share,
    isShareAssumed,
    destructive,
    byRule: destroys.map((rule) => ({ rule, count: byRule.get(rule)?.length ?? 0 })),
    guessedCauses: Array.from(byCause, ([cause, { length }]) => ({ cause, count: length })).sort(
      (a, b) => b.count - a.count,
    ),
    perMachineYear: (share * destructive.length * YEAR_MS) / (machines * periodMs),
    ...burstsIn(destructive, BURST_MS),
  };
}

/**
 * Whether an outage matches a rule. An outage without an end has lasted at least until `lastMs`, the end of the log.
 */
function matchesRule(rule: string, { startMs, endMs, cause }: LoggedFailure, lastMs: number): boolean {
  if (rule === 'all') return true;
  if (rule === 'no-end') return endMs === null;
  const leastMs = parseDuration(rule);
  if (leastMs !== undefined) return (endMs ?? lastMs) - startMs >= leastMs;
  const words = normalizeWords(cause);
  const wanted = normalizeWords(rule);
  return words.includes(wanted) && (!OUT_OF_SPACE.test(words) || OUT_OF_SPACE.test(wanted));
}

/**
 * Splits text into lower-case words without a plural s, so that `drive` matches "2 Drives" and "drive0" but not
 * "driver".
 */
function normalizeWords(text: string): string {
  return ` ${(text.toLowerCase().match(/\p{L}+|\d+/gu) ?? [text]).join(' ')} `.replaceAll('s ', ' ');
}

/** Drops log entries about a machine that is still down, since they describe the same failure. */
function withoutRepeats(failures: readonly LoggedFailure[]): readonly LoggedFailure[] {
  const downUntilMs = new Map<string, number>();
  return [...failures]
    .sort((a, b) => a.startMs - b.startMs)
    .filter(({ node, startMs, endMs }) => {
      const untilMs = downUntilMs.get(node) ?? Number.NEGATIVE_INFINITY;
      downUntilMs.set(node, Math.max(untilMs, endMs ?? startMs, startMs + BURST_MS));
      return startMs >= untilMs;
    });
}

function burstsIn(failures: readonly LoggedFailure[], withinMs: number): Pick<LogFit, 'singles' | 'bursts'> {
  let firstMs = Number.NEGATIVE_INFINITY;
  const bursts = Map.groupBy(failures, ({ startMs }) => {
    if (startMs - firstMs >= withinMs) firstMs = startMs;
    return firstMs;
  });
  const bySize = Map.groupBy(bursts.values(), (burst) => new Set(burst.map(({ node }) => node)).size);
  return {
    singles: bySize.get(1)?.length ?? 0,
    bursts: Array.from(bySize, ([size, { length }]) => ({ size, count: length }))
      .filter(({ size }) => size > 1)
      .sort((a, b) => a.size - b.size),
  };
}

/**
 * Scales the log's failures to a cluster of `units` machines, each of which fails as often as a logged machine. A
 * smaller cluster is a random subset of the logged machines; a larger cluster has more bursts of the same sizes.
 *
 * @param bound - Takes every count at this end of its 95 % interval.
 */
export function logHazards(
  fit: LogFit,
  unit: Hazard['unit'],
  units: number,
  bound?: 'low' | 'high',
): readonly Hazard[] {
  const perCount = YEAR_MS / (fit.machines * fit.periodMs);
  const atBound = (count: number) => (bound === undefined ? count : poissonInterval(count)[bound]);
  // One rare burst size may carry the whole risk, so each size has its own interval. If few outages destroy data,
  // similar sizes act alike and are grouped.
  const groups = fit.share > SMALL_SHARE ? fit.bursts.map((burst) => [burst]) : groupBurstsBySize(fit.bursts);
  const logged = [
    { size: 1, count: atBound(fit.singles) },
    ...groups.flatMap((group) => {
      const total = sumSimple(group.map(({ count }) => count));
      const factor = atBound(total) / total;
      return group.map(({ size, count }) => ({ size, count: factor * count }));
    }),
  ];
  // Each outage in a burst destroys data independently, so the destructive part of a burst is binomially smaller.
  const [singles, ...destructive] = Array.from({ length: logged.at(-1)?.size ?? 1 }, (_, i) => ({
    size: i + 1,
    count: sumSimple(logged.map(({ size, count }) => count * binomialChance(i + 1, size, fit.share))),
  }));
  const among = Math.max(units, fit.machines);
  const bursts = groupBurstsBySize(destructive.filter(({ count }) => count > MIN_CHANCE)).map(
    (group): Hazard => ({
      name: `burst of ${[...new Set([group[0]?.size, group.at(-1)?.size])].join(' to ')}`,
      scope: 'cluster',
      unit,
      severities: group.map(({ size, count }) => ({ perYear: among * count * perCount, size, among })),
    }),
  );
  return [independentFailures('independent failure', unit, (singles?.count ?? 0) * perCount), ...bursts];
}

/**
 * Groups bursts into the sizes 2 to 7, 8 to 31 and so on. Each group is a hazard of its own, so that large bursts do
 * not take all the samples from small ones.
 */
function groupBurstsBySize(bursts: LogFit['bursts']): readonly LogFit['bursts'][] {
  return [...Map.groupBy(bursts, ({ size }) => Math.floor(log2(2 * size) / 2)).values()];
}

/**
 * The fit to use for the upper bound. If logged failures cluster more than the model predicts, all failures within one
 * repair time count as a burst.
 */
export function upperBoundFit(fit: LogFit, repairMs: number): LogFit {
  return countClosePairs(fit, repairMs).isTooMany ? { ...fit, ...burstsIn(fit.destructive, repairMs) } : fit;
}

/**
 * Tests the fit by counting pairs of machines that failed within one repair time: in the log, and as the fit predicts.
 */
export function countClosePairs({ destructive, bursts, machines, periodMs }: LogFit, repairMs: number) {
  let seen = 0;
  for (const [i, { node, startMs }] of destructive.entries())
    for (let j = i + 1; (destructive[j]?.startMs ?? Number.POSITIVE_INFINITY) - startMs < repairMs; j++)
      if (destructive[j]?.node !== node) seen++;
  const { length } = destructive;
  const inBursts = sumSimple(bursts.map(({ size, count }) => (count * size * (size - 1)) / 2));
  const expected = inBursts + (length * length * (1 - 1 / machines) * repairMs) / periodMs;
  return { seen, expected, isTooMany: poissonInterval(seen).low > expected };
}
