import { mean, rootMeanSquare, sampleVariance, sumSimple } from 'simple-statistics';
import { exp } from '../../base/math.ts';
import { SeededStream } from '../../simulator/kernel/random-stream.ts';
import { type Cause, causesOf } from './causes.ts';
import type { Model } from './model.ts';
import { poissonInterval, Z_95 } from './statistics.ts';
import { YearSimulator } from './years.ts';

/** The probability to lose data within a year, with the 95 % interval of the sampling error. */
interface Interval {
  readonly probability: number;
  readonly low: number;
  readonly high: number;
}

interface Estimate extends Interval {
  readonly method: 'counting' | 'importance sampling';
  /** The cause with the largest share of the risk. */
  readonly cause: string;
  readonly causeEvents: Cause['events'];
  /** The mean share of all data that is lost in a year that has a loss. */
  readonly lostShare: number;
}

/** From this loss probability on, plain counting is about as precise as importance sampling, and cannot exceed 1. */
const MIN_PROBABILITY_FOR_COUNTING = 0.5;
/**
 * Pilot years choose the method, and pilot years for each cause divide the sampling effort. Neither enters the result,
 * which they would bias.
 */
const PILOT_YEARS = 30;
const PILOT_YEARS_PER_CAUSE = 4;
/** With plain counting, the main cause is chosen among this many of the most frequent causes. */
const MAX_COMPARED_CAUSES = 4;
/**
 * With more failures a year than this, fewer years are simulated, so that the interval widens instead of the run time.
 */
const MAX_FAILURES_AT_FULL_EFFORT = 100;
const MIN_YEARS = 100;
const WHOLE_YEARS_SHARE = 0.2;
/** A cause whose share of the sampling effort is less than this many years gets an upper bound instead of samples. */
const MIN_YEARS_TO_SAMPLE = 0.5;
/** The rule of three: an outcome that n samples never showed may still have a chance of 3 / n. */
const RULE_OF_THREE = 3;

/**
 * Estimates the probability of a loss within a year, however small it is.
 *
 * With N losses in a year, P(N > 0) = E[N] × E'[1 / N], where E' is over years in which one loss is planted among the
 * random failures. E[N] is known exactly. This is the Karp–Luby estimator for a union of events; planting is exact
 * because events are Poisson. Causes are sampled separately: one that destroys many sets at once would otherwise take
 * all samples.
 *
 * @param model - With at least one hazard whose rate is above 0.
 * @param wanted - About how many years are simulated, unless they are crowded with failures.
 */
export function estimateLoss(model: Model, wanted: number, seed: number): Estimate {
  const random = new SeededStream('durability', `durability/${seed}`);
  const years = new YearSimulator(model, random);
  const failures = sumSimple(
    years.sources.map((source) => Math.max(source.perYear, model.nodes.length * source.rateOf([0]))),
  );
  const count = Math.max(MIN_YEARS, Math.round(wanted * Math.min(1, MAX_FAILURES_AT_FULL_EFFORT / failures)));
  const causes = [...causesOf(model, years.sources)].sort((a, b) => b.perYear - a.perYear);
  const sample: SampleYears = (cause, length) =>
    Array.from({ length }, () => {
      const losses = years.simulateYear(cause.draw(random));
      return { weight: (cause.perYear * years.chanceOfData) / losses, lost: years.lostShare };
    });
  return countLosses(years, PILOT_YEARS).probability >= MIN_PROBABILITY_FOR_COUNTING
    ? estimateByCounting(years, causes, sample, count)
    : estimateByImportanceSampling(causes, sample, count);
}

/** Simulates years with one planted loss of a cause. The mean of their weights is the risk from that cause. */
type SampleYears = (cause: Cause, years: number) => { readonly weight: number; readonly lost: number }[];

function pilotWeights(cause: Cause, sample: SampleYears): number[] {
  return sample(cause, PILOT_YEARS_PER_CAUSE).map(({ weight }) => weight);
}

function estimateByCounting(
  years: YearSimulator,
  causes: readonly Cause[],
  sample: SampleYears,
  count: number,
): Estimate {
  const risks = causes
    .slice(0, MAX_COMPARED_CAUSES)
    .map((cause) => ({ cause, risk: mean(pilotWeights(cause, sample)) }));
  return {
    ...countLosses(years, count),
    method: 'counting',
    ...mainCause(risks),
    lostShare: meanLostShare(years, count),
  };
}

/** Divides `count` simulated years among the causes, which must be sorted by their frequency, highest first. */
function estimateByImportanceSampling(causes: readonly Cause[], sample: SampleYears, count: number): Estimate {
  const pilots = [];
  let total = 0;
  for (const cause of causes) {
    if (cause.perYear < (MIN_YEARS_TO_SAMPLE * total) / count) break;
    const size = rootMeanSquare(pilotWeights(cause, sample));
    pilots.push({ cause, size });
    total += size;
  }
  // A cause that was not sampled adds at most its mean number of losses to the probability.
  const unsampled = sumSimple(causes.slice(pilots.length).map(({ perYear }) => perYear));
  const strata = pilots.map(({ cause, size }) => {
    const samples = sample(cause, PILOT_YEARS_PER_CAUSE + Math.round((count * size) / total));
    const values = samples.map(({ weight }) => weight);
    const lostShare = mean(samples.map(({ weight, lost }) => weight * lost));
    return { cause, lostShare, risk: mean(values), variance: sampleVariance(values) / values.length };
  });
  const totalRisk = sumSimple(strata.map(({ risk }) => risk));
  const probability = Math.min(1, totalRisk);
  const error = Math.sqrt(sumSimple(strata.map(({ variance }) => variance)));
  // The interval is symmetric in the logarithm, since the samples are skewed to the right.
  const factor = exp((Z_95 * error) / probability + RULE_OF_THREE / count);
  return {
    probability,
    low: probability / factor,
    high: Math.min(1, probability * factor + unsampled),
    method: 'importance sampling',
    ...mainCause(strata),
    lostShare: sumSimple(strata.map(({ lostShare }) => lostShare)) / totalRisk,
  };
}

/**
 * The mean size of a loss. Plain counting stops a year at its first loss, so this simulates extra years to their end.
 */
function meanLostShare(years: YearSimulator, count: number): number {
  const sizes: number[] = [];
  while (sizes.length < WHOLE_YEARS_SHARE * count) if (years.nextYearLosesData(Infinity)) sizes.push(years.lostShare);
  return mean(sizes);
}

function mainCause(risks: readonly { readonly cause: Cause; readonly risk: number }[]) {
  const { name, events } = risks.reduce((a, b) => (b.risk > a.risk ? b : a)).cause;
  return { cause: name, causeEvents: events };
}

/**
 * Estimates the probability by counting years with a loss. The Poisson interval is slightly wider than the binomial
 * one.
 */
export function countLosses(years: YearSimulator, count: number): Interval {
  let lost = 0;
  for (let year = 0; year < count; year++) if (years.nextYearLosesData()) lost++;
  const probability = lost / count;
  const { low, high } = poissonInterval(Math.min(lost, count - lost));
  return probability < 0.5
    ? { probability, low: low / count, high: high / count }
    : { probability, low: 1 - high / count, high: 1 - low / count };
}
