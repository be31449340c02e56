import { isViolated } from '../../../sim/record/schema.ts';
import { isMeasuredAlike } from './evenness.ts';
import type { SloOutcome } from './failures.ts';
import { highestDiskFill, isOverfull } from './long-runs.ts';
import { goalFigures } from './main-figures.ts';
import { restrictToVariants, type Trials } from './trials.ts';
import { findYardstickVariants } from './yardsticks.ts';

/** The part of a verdict's error rate that is spent on the claim that only some variants did their job. */
export const FITNESS_ALPHA = 0.01;

export const OVERFILLED = 'left a disk too full';

/** Which variants did what was asked of them. */
export interface Fitness {
  /** The figures that define the job, the most important first; empty if the scenario implies none. */
  readonly asked: readonly string[];
  /** Variants under another load than the remedies. They are neither fit nor unfit. */
  readonly yardsticks: readonly string[];
  /**
   * On every seed: no objective missed, no check violated, nothing lost, and what the scenario asks about came to an
   * end.
   */
  readonly fit: readonly string[];
  /** All others, with the figures whose objectives they missed. */
  readonly unfit: readonly {
    readonly variant: string;
    readonly missed: readonly string[];
    readonly why: string;
    /** The share of its seeds on which it failed. */
    readonly failedShare: number;
  }[];
  /** The variants that may lead: the fit ones. If there are none, those that at least began to move data. */
  readonly contenders: readonly string[];
  /**
   * Whether the split into fit and unfit is significant. That shows that some variants differ, not that each unfit one
   * does.
   */
  readonly isBeyondChance: boolean;
}

/** Sorts variants by whether they did their job. One that did not can't win any figure. */
export function judgeFitness(all: Trials, slos: readonly SloOutcome[]): Fitness {
  const yardsticks = findYardstickVariants(all);
  const rivals = all.variants.filter((variant) => !yardsticks.includes(variant));
  const trials = restrictToVariants(all, rivals);
  const asked = goalFigures(trials.ran()).filter((figure) => isMeasuredAlike(trials.ran(), figure));
  const failures = trials.variants.map((variant) => {
    const records = trials.of(variant);
    const own = slos.filter((slo) => slo.variant === variant && isMeasuredAlike(trials.ran(), slo.figure));
    const reasons = records.map((record, i) => {
      if (record === null) return '';
      const seed = trials.seeds[i] ?? 0;
      const isCutShort = (figure: string) => record.figures[figure]?.atLeast === true;
      const unjudged = own.filter(({ unjudgedSeeds }) => unjudgedSeeds.includes(seed)).map(({ figure }) => figure);
      if (own.some(({ failedSeeds }) => failedSeeds.includes(seed)) || !unjudged.every(isCutShort))
        return 'missed an objective';
      if (record.checks.some(isViolated)) return 'violated a check';
      if (record.checks.some(({ verdict }) => verdict === 'violated')) return 'violated a check as expected';
      if ((record.figures['lostPartitions']?.value ?? 0) > 0) return 'lost data';
      if (movedNothing(trials, variant, i)) return 'moved nothing';
      const open = [...unjudged, ...asked].find(
        (figure) => isCutShort(figure) || lacksSample(trials, figure, variant, i),
      );
      if (open !== undefined) return 'did not finish';
      return leftDiskTooFull(trials, variant, i) ? OVERFILLED : '';
    });
    const missed = own.filter(({ failedSeeds }) => failedSeeds.length > 0).map(({ figure }) => figure);
    return { variant, missed, reasons, failedShare: reasons.filter(Boolean).length / records.filter(Boolean).length };
  });
  const isFit = ({ reasons }: (typeof failures)[number]) => reasons.every((reason) => reason === '');
  const fit = failures.filter(isFit).map(({ variant }) => variant);
  const failedOn = trials.seeds.map((_, i) => failures.filter(({ reasons }) => reasons[i] !== '').length);
  const absent = (variants: readonly string[], seed: number) =>
    variants.filter((name) => !trials.at(name, seed)).length;
  const absentOn = trials.seeds.map((seed) => ({ all: absent(trials.variants, seed), spared: absent(fit, seed) }));
  const began = trials.variants.filter((variant) => !trials.seeds.some((_, i) => movedNothing(trials, variant, i)));
  return {
    asked,
    yardsticks,
    fit,
    contenders: [fit, began].find(({ length }) => length > 0) ?? trials.variants,
    unfit: failures
      .filter((each) => !isFit(each))
      .map(({ reasons, ...each }) => ({ ...each, why: reasons.find((reason) => reason !== '') ?? '' })),
    isBeyondChance: chanceOfNeverFailing(trials.variants.length, fit.length, failedOn, absentOn) <= FITNESS_ALPHA,
  };
}

/** A variant that moved this share of the least needed shows that the change of members could be carried out. */
const MIN_MOVED_SHARE = 0.1;

/**
 * Unless the scenario names other figures, a change of members is part of the job: doing nothing would win by latency
 * and cost.
 */
function movedNothing(trials: Trials, variant: string, seed: number): boolean {
  const record = trials.of(variant)[seed];
  if (record?.ledger.leastBytes == null || record.scenario.answeredBy !== undefined) return false;
  const hasBegun = (name: string) =>
    (trials.of(name)[seed]?.figures['bytesMovedOverLeast']?.value ?? 0) >= MIN_MOVED_SHARE;
  // A lower bound of 0 may leave out moves that came after the traffic.
  const hasMoved = record.figures['bytesMoved']?.value !== 0 || record.ledger.flows.length > 0;
  return !hasMoved && trials.variants.some(hasBegun);
}

/** Where the moves of one variant do not fit, another must not win by leaving a disk as full without any. */
function leftDiskTooFull(trials: Trials, variant: string, seed: number): boolean {
  const runsOf = (names: readonly string[]) => names.flatMap((name) => trials.of(name)[seed]?.longRun ?? []);
  return (
    runsOf([variant]).some((run) => highestDiskFill(run) > run.assumed.capacity.noBackfill) &&
    runsOf(trials.variants).some(isOverfull)
  );
}

/** A figure that only others have: nothing moved, so nothing ended. */
function lacksSample(trials: Trials, figure: string, variant: string, seed: number): boolean {
  const sampleOf = (name: string) => trials.of(name)[seed]?.figures[figure]?.value ?? null;
  return sampleOf(variant) === null && trials.variants.some((name) => sampleOf(name) !== null);
}

/**
 * The probability that some `spared` of equal variants never fail, given the number of failures on each seed: that of
 * one such set, times the number of sets (Boole's inequality). It is valid after any seed, since a variant that has
 * failed is never spared again.
 *
 * @param failedOn - Number of variants that failed, by seed.
 * @param absentOn - Number of variants that did not run, by seed.
 */
export function chanceOfNeverFailing(
  variants: number,
  spared: number,
  failedOn: readonly number[],
  absentOn: readonly { readonly all: number; readonly spared: number }[] = [],
): number {
  if (spared === 0 || spared === variants) return 1;
  let chance = binomialCoefficient(variants, spared);
  for (const [i, failed] of failedOn.entries()) {
    const ran = variants - (absentOn[i]?.all ?? 0);
    const others = ran - spared + (absentOn[i]?.spared ?? 0);
    chance = (chance * binomialCoefficient(others, failed)) / binomialCoefficient(ran, failed);
  }
  return Math.min(1, chance);
}

/** Ways to choose `k` of `n`. */
function binomialCoefficient(n: number, k: number): number {
  let ways = k > n ? 0 : 1;
  for (let i = 0; i < k; i++) ways = (ways * (n - i)) / (i + 1);
  return ways;
}
