import { formatLimits, formatList } from '../compare/format.ts';
import { meanWithInterval } from '../compare/paired.ts';
import { signedRank, signedRankUp } from '../statistics/signed-rank.ts';
import type { MeasuredFigure } from './measurement.ts';
import type { Allowance, Policy } from './policy.ts';
import type { JudgedFigure, Judgement } from './result.ts';

/** How a figure compares with its baseline: the part of a row that its values decide. */
export type Comparison = Pick<
  JudgedFigure,
  'judgement' | 'base' | 'head' | 'worse' | 'interval' | 'allowed' | 'chance' | 'note'
>;

/** Values seed by seed, all of them finite. */
interface Sides {
  readonly seeds: readonly number[];
  readonly base: readonly number[];
  readonly head: readonly number[];
}

/**
 * Judges one figure by its policy. A pure function of what was measured.
 *
 * @param level the significance level: see {@link levelOf}
 */
export function judgeFigure(
  base: MeasuredFigure,
  head: MeasuredFigure,
  policy: Policy,
  seeds: readonly number[],
  level: number,
): Comparison {
  if (base.unit !== head.unit || base.better !== head.better)
    return undecided(
      `baseline is in ${base.unit}, ${base.better} better; the run in ${head.unit}, ${head.better} better`,
    );
  const better = policy.better ?? base.better;
  if (better === 'neither' && policy.kind !== 'budget' && policy.kind !== 'exact')
    return undecided("has no better and worse; say which with the policy's `better`");
  const [before, after] = [samplesOf(base), samplesOf(head)];
  if (before === null || after === null)
    return undecided(`no sample on a seed of the ${before === null ? 'baseline' : 'run'}`);
  const sides = { seeds, base: before, head: after };
  const worse = after.map((value, i) => (better === 'higher' ? -1 : 1) * (value - (before[i] ?? value)));
  switch (policy.kind) {
    case 'paired':
      return paired(sides, worse, policy, level);
    case 'band':
      return band(sides, worse, policy);
    case 'ratchet':
      return eachSeed(sides, worse, (difference) => difference > 0, 'worse');
    case 'exact':
      return eachSeed(sides, worse, (difference) => difference !== 0, 'not as before');
    case 'budget':
      return budget(sides, worse, policy, base.unit);
  }
}

/** Chance of a false alarm that a whole gate run may have. */
const FALSE_ALARMS = 0.01;

/** The level for each of `count` figures at which a whole run stays below 1 % of false alarms (Bonferroni). */
export function levelOf(count: number): number {
  return FALSE_ALARMS / Math.max(1, count);
}

/** Fewest seeds with which a paired test can ever reach a level: all differences lean one way with chance 2⁻ⁿ. */
export function fewestSeeds(level: number): number {
  return Math.ceil(-Math.log2(level));
}

function paired(
  { seeds, base, head }: Sides,
  worse: readonly number[],
  allowance: Allowance,
  level: number,
): Comparison {
  if (seeds.length < fewestSeeds(level))
    return undecided(`${seeds.length} seeds can't tell a change from chance; accepted: at least ${fewestSeeds(level)}`);
  const allowed = allowedOf(base, allowance);
  const { value, low, high } = meanWithInterval(worse);
  const exceeding = (sign: 1 | -1): number => signedRankUp(worse.map((difference) => sign * difference - allowed));
  const chance = exceeding(1);
  const judged = (): Judgement => {
    if (low !== null && low > allowed && chance <= level) return 'regressed';
    if (value > allowed) return 'unclear';
    if (high !== null && high < -allowed && exceeding(-1) <= level) return 'improved';
    return signedRank(worse) <= level ? 'different' : 'same';
  };
  const interval = low === null || high === null ? null : ([low, high] as const);
  return { judgement: judged(), ...means(base, head), worse: value, interval, allowed, chance, note: '' };
}

function band({ base, head }: Sides, worse: readonly number[], allowance: Allowance): Comparison {
  const allowed = allowedOf(base, allowance);
  const value = mean(worse);
  const within = worse.every((difference) => difference === 0) ? 'same' : 'different';
  const judgement = value > allowed ? 'regressed' : value < -allowed ? 'improved' : within;
  return { judgement, ...means(base, head), worse: value, interval: null, allowed, chance: null, note: '' };
}

function eachSeed(
  { seeds, base, head }: Sides,
  worse: readonly number[],
  fails: (difference: number) => boolean,
  what: string,
): Comparison {
  const failed = seeds.filter((_, i) => fails(worse[i] ?? 0));
  const same = worse.every((difference) => difference === 0);
  return {
    judgement: failed.length > 0 ? 'regressed' : same ? 'same' : 'improved',
    ...means(base, head),
    worse: mean(worse),
    interval: null,
    allowed: 0,
    chance: null,
    note: failed.length === 0 ? '' : `${what} ${onSeeds(failed)}`,
  };
}

function budget(
  { seeds, base, head }: Sides,
  worse: readonly number[],
  { max, min }: Extract<Policy, { kind: 'budget' }>,
  unit: MeasuredFigure['unit'],
): Comparison {
  const beyond = seeds.filter((_, i) => (head[i] ?? 0) > (max ?? Infinity) || (head[i] ?? 0) < (min ?? -Infinity));
  const within = worse.every((difference) => difference === 0) ? 'same' : 'different';
  return {
    judgement: beyond.length > 0 ? 'regressed' : within,
    ...means(base, head),
    worse: mean(worse),
    interval: null,
    allowed: null,
    chance: null,
    note:
      beyond.length === 0
        ? ''
        : `must be ${formatLimits(max ?? null, min ?? null, unit)}, and is not ${onSeeds(beyond)}`,
  };
}

export function undecided(note: string): Comparison {
  return {
    judgement: 'cannot-judge',
    base: null,
    head: null,
    worse: null,
    interval: null,
    allowed: null,
    chance: null,
    note,
  };
}

function allowedOf(base: readonly number[], { worsePercent, worseAbsolute }: Allowance): number {
  return Math.max(worseAbsolute, (Math.abs(mean(base)) * worsePercent) / 100);
}

/** Null if any value is missing: a mean over fewer seeds is another figure. */
function samplesOf({ values }: MeasuredFigure): readonly number[] | null {
  const present = values.filter((value): value is number => value !== null && Number.isFinite(value));
  return present.length < values.length || values.length === 0 ? null : present;
}

function means(base: readonly number[], head: readonly number[]): { readonly base: number; readonly head: number } {
  return { base: mean(base), head: mean(head) };
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function onSeeds(seeds: readonly number[]): string {
  const shown = seeds.slice(0, 8).map(String);
  return `with seed${seeds.length === 1 ? '' : 's'} ${formatList(seeds.length > 8 ? [...shown, `${seeds.length - 8} more`] : shown)}`;
}
