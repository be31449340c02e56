import { sum } from 'simple-statistics';
import { exp, ln } from '../../base/math.ts';
import type { Corrections } from './machine-model.ts';

/**
 * The figures of a run that the fit matches. Latencies are in ms: the medians of get and put, and the tail of get.
 * Without puts, `put` is NaN.
 */
export type Figures = Readonly<Record<'get' | 'put' | 'tail' | 'requests', number>>;
export type FittedRun = 'light' | 'heavy' | 'reading' | 'writing';
export type FiguresByRun = Readonly<Record<FittedRun, Figures>>;

type Name = keyof Corrections;
type Range = readonly [least: number, usual: number, mostIfDisturbed: number, most: number];

/** Bounds keep the fit from replacing the measurement. The usual values are those of fits on two cores under Linux. */
const RANGES: Readonly<Record<Name, Range>> = {
  messages: [0.15, 0.45, 1, 3],
  writes: [0.15, 0.7, 1, 3],
  waits: [0.2, 0.6, 1, 3],
  background: [0.05, 0.7, 0.7, 3],
  wakeUp: [0.1, 0.4, 0.4, 3],
  diskWork: [0.3, 1, 1, 4],
};
const NAMES = Object.keys(RANGES) as Name[];
/** Weights of the errors: a tail is noisier than a median, and a heavy load than a light one. */
const TARGETS: readonly (readonly [FittedRun, keyof Figures, weight: number])[] = [
  ['light', 'get', 1.5],
  ['light', 'put', 1],
  ['light', 'tail', 0.4],
  ['heavy', 'get', 0.5],
  ['heavy', 'tail', 0.1],
  ['reading', 'requests', 1],
  ['writing', 'requests', 1],
];
/**
 * Weight of a correction's distance from its usual value. It decides where several corrections would explain the same
 * error.
 */
const PRIOR_WEIGHT = 0.12;
/**
 * Which corrections are raised and which lowered in the simulations that give the slopes: the orthogonal design of
 * Plackett and Burman (Biometrika, 1946). Each slope draws on all eight. From one change at a time, noise gave slopes
 * of the wrong sign.
 */
const DESIGN = ['+++-+-', '-+++-+', '--+++-', '+--+++', '-+--++', '+-+--+', '++-+--', '------'];
const SPREAD = 1.2;
const FIRST_REACH = 1.4;
const STEPS = 6;
const SWEEPS = 200;

interface Point {
  readonly corrections: Corrections;
  readonly errors: readonly number[];
}

/**
 * Least squares on the logarithms, by Gauss-Newton steps with the slopes of the start. Queues make the slopes change,
 * and long steps would swing from bound to bound. So a step stays within a trust region, which shrinks when one fails.
 *
 * @param isDisturbed - Other programs ran meanwhile. The bounds are then tighter, since their load is not the store's
 * cost.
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
  const around: Point[] = [];
  for (const signs of DESIGN)
    around.push(await pointAt(correctionsOf((name, i) => usual(name) * (signs[i] === '+' ? SPREAD : 1 / SPREAD))));
  const slopes = new Map(
    NAMES.map((name) => [name, meanErrors(around, ({ corrections }) => 1 / ln(corrections[name] / usual(name)))]),
  );
  let best: Point = { corrections: correctionsOf(usual), errors: meanErrors(around, () => 1) };
  let reach = FIRST_REACH;
  for (let step = 0; step < STEPS; step++) {
    const next = await pointAt(stepFrom(best, slopes, reach, isDisturbed));
    if (dot(next.errors, next.errors) < dot(best.errors, best.errors)) best = next;
    else reach = Math.sqrt(reach);
  }
  return best.corrections;
}

function usual(name: Name): number {
  return RANGES[name][1];
}

function correctionsOf(value: (name: Name, i: number) => number): Corrections {
  return Object.fromEntries(NAMES.map((name, i) => [name, value(name, i)])) as Record<Name, number>;
}

function meanErrors(points: readonly Point[], weightOf: (point: Point) => number): number[] {
  return points.reduce<number[]>((mean, point) => plus(mean, weightOf(point) / points.length, point.errors), []);
}

function errorsOf(simulated: FiguresByRun, live: FiguresByRun, corrections: Corrections): number[] {
  const ofFigures = TARGETS.map(([run, of, weight]) => weight * ln(simulated[run][of] / live[run][of]));
  return [...ofFigures, ...NAMES.map((name) => PRIOR_WEIGHT * ln(corrections[name] / usual(name)))];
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
      const wanted = corrections[name] * exp(-dot(slope, errors) / dot(slope, slope));
      const from = point.corrections[name];
      const bounded = Math.min(
        isDisturbed ? mostIfDisturbed : most,
        from * reach,
        Math.max(least, from / reach, wanted),
      );
      errors = plus(errors, ln(bounded / corrections[name]), slope);
      corrections[name] = bounded;
    }
  return corrections;
}

function dot(a: readonly number[], b: readonly number[]): number {
  return sum(a.map((value, i) => value * (b[i] ?? 0)));
}

function plus(a: readonly number[], factor: number, b: readonly number[]): number[] {
  return b.map((value, i) => (a[i] ?? 0) + factor * value);
}
