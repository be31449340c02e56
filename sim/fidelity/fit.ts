import { sum } from 'simple-statistics';
import type { Corrections } from './machine-model.ts';

/** The figures of a run that the fit matches. Latencies are in ms: the medians of get and put, and the tail of get. */
export type Figures = Readonly<Record<'get' | 'put' | 'tail' | 'requests', number>>;
export type FittedRun = 'light' | 'heavy' | 'full' | 'writing';
export type FiguresByRun = Readonly<Record<FittedRun, Figures>>;

type Name = keyof Corrections;
type Range = readonly [least: number, usual: number, mostIfDisturbed: number, most: number];

/** Bounds keep the fit from replacing the measurement. Probes add about half to the time of a message. */
const RANGES: Readonly<Record<Name, Range>> = {
  messages: [0.15, 0.6, 1, 3],
  writes: [0.2, 0.55, 1, 3],
  waits: [0.2, 1, 1, 3],
  background: [0.05, 0.4, 0.4, 3],
  wakeUp: [0.1, 0.6, 0.6, 3],
  diskWork: [0.5, 1.6, 1.6, 4],
};
const NAMES = Object.keys(RANGES) as Name[];
/** Weights of the errors: a tail is noisier than a median, and a heavy load than a light one. */
const TARGETS: readonly (readonly [FittedRun, keyof Figures, weight: number])[] = [
  ['light', 'get', 1.5],
  ['light', 'put', 1],
  ['light', 'tail', 0.4],
  ['heavy', 'get', 0.5],
  ['heavy', 'tail', 0.1],
  ['full', 'requests', 1],
  ['writing', 'requests', 1],
];
/** Weight of a correction's distance from its usual value. It decides where several corrections would explain the same error. */
const PRIOR_WEIGHT = 0.12;
/** Large enough to show above the noise of a simulation. */
const SLOPE_STEP = 1.4;
const STEPS = 6;
const SWEEPS = 200;

interface Point {
  readonly corrections: Corrections;
  readonly errors: readonly number[];
}

/**
 * Least squares on the logarithms, by Gauss-Newton steps with the slopes of the start. Queues make the slopes change, and long steps
 * would swing from bound to bound. So a step stays within a trust region, which shrinks when one fails.
 *
 * @param isDisturbed - Other programs ran meanwhile. The bounds are then tighter, since their load is not the store's cost.
 */
export async function fitCorrections(
  live: FiguresByRun,
  simulate: (corrections: Corrections) => Promise<FiguresByRun>,
  isDisturbed: boolean,
): Promise<Corrections> {
  const pointAt = async (corrections: Corrections): Promise<Point> => ({
    corrections,
    errors: errorsOf(await simulate(corrections), live, corrections),
  });
  const start = await pointAt(Object.fromEntries(NAMES.map((name) => [name, RANGES[name][1]])) as Record<Name, number>);
  const slopes = new Map<Name, number[]>();
  for (const name of NAMES) {
    const { errors } = await pointAt({ ...start.corrections, [name]: start.corrections[name] * SLOPE_STEP });
    slopes.set(
      name,
      plus(errors, -1, start.errors).map((change) => change / Math.log(SLOPE_STEP)),
    );
  }
  let [best, reach] = [start, SLOPE_STEP];
  for (let step = 0; step < STEPS; step++) {
    const next = await pointAt(stepFrom(best, slopes, reach, isDisturbed));
    if (dot(next.errors, next.errors) < dot(best.errors, best.errors)) best = next;
    else reach = Math.sqrt(reach);
  }
  return best.corrections;
}

function errorsOf(simulated: FiguresByRun, live: FiguresByRun, corrections: Corrections): number[] {
  const ofFigures = TARGETS.map(([run, of, weight]) => weight * Math.log(simulated[run][of] / live[run][of]));
  return [...ofFigures, ...NAMES.map((name) => PRIOR_WEIGHT * Math.log(corrections[name] / RANGES[name][1]))];
}

/** The least error if the slopes held, by coordinate descent. No correction changes by more than the factor `reach`. */
function stepFrom(
  point: Point,
  slopes: ReadonlyMap<Name, readonly number[]>,
  reach: number,
  isDisturbed: boolean,
): Corrections {
  const corrections = { ...point.corrections };
  let { errors } = point;
  for (let sweep = 0; sweep < SWEEPS; sweep++)
    for (const [name, slope] of slopes) {
      const [least, , mostIfDisturbed, most] = RANGES[name];
      const wanted = corrections[name] * Math.exp(-dot(slope, errors) / dot(slope, slope));
      const from = point.corrections[name];
      const bounded = Math.min(
        isDisturbed ? mostIfDisturbed : most,
        from * reach,
        Math.max(least, from / reach, wanted),
      );
      errors = plus(errors, Math.log(bounded / corrections[name]), slope);
      corrections[name] = bounded;
    }
  return corrections;
}

function dot(a: readonly number[], b: readonly number[]): number {
  return sum(a.map((value, i) => value * (b[i] ?? 0)));
}

function plus(a: readonly number[], factor: number, b: readonly number[]): number[] {
  return a.map((value, i) => value + factor * (b[i] ?? 0));
}
