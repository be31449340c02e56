import seedrandom from 'seedrandom';
import { wilsonInterval } from '../../statistics/wilson.ts';
import { significanceLevel } from '../judge/judge.ts';
import type { Measurement } from '../measurement.ts';
import { failsGate, type JudgedFigure } from '../result.ts';
import {
  type Builds,
  drawHarmlessCase,
  drawRegressedCase,
  seedFactorOf,
  unchangedCase,
  worsenFigures,
} from './draw.ts';
import { type GateMode, judgeLooks } from './looks.ts';

/** A count of hits in a number of runs, with the 95 % confidence interval of the hit probability. */
export type HitRate = ReturnType<typeof rateOf>;

/** Identifies a figure in the suite by scenario, variant and name. */
export type FigurePlace = Pick<JudgedFigure, 'scenario' | 'variant' | 'figure' | 'label'>;

/** The false alarm rate and the detection rate of one figure. */
export type FigureRates = ReturnType<typeof resampleErrorRates>['figures'][number];

/** The relative size of the regression that the gate must detect. */
export const REGRESSION_SIZE = 0.05;

/**
 * Resamples gate runs from builds that are equally good, and judges each run twice. Unchanged, it counts false
 * `alarms`. With every figure made worse by {@link REGRESSION_SIZE}, it counts detections (`seen`). The result is
 * deterministic.
 *
 * @param suite - Every scenario, each measured by the same builds.
 */
export function resampleErrorRates(suite: readonly Builds[], { share, looksAgain }: GateMode, runs: number) {
  const random = seedrandom.alea(`harmless:${share}`);
  const figures = new Map<string, { readonly row: JudgedFigure; alarms: number; seen: number }>();
  const seeds = new Map<string, number>();
  let alarms = 0;
  let secondLooks = 0;
  for (let run = 0; run < runs; run++) {
    const cases = suite.map((builds) => drawHarmlessCase(builds, share, random));
    const { figures: plain, hasLookedAgain } = judgeLooks(cases, looksAgain);
    const worsened = cases.map((each) => worsenFigures(each, REGRESSION_SIZE));
    const worse = new Set(judgeLooks(worsened, looksAgain).figures.filter(isRegressed).map(keyOf));
    if (hasLookedAgain) secondLooks++;
    if (plain.some(failsGate)) alarms++;
    for (const { head, policies } of cases) seeds.set(head.scenario, head.seeds.length / seedFactorOf(policies));
    for (const row of plain) {
      const counts = figures.get(keyOf(row)) ?? { row, alarms: 0, seen: 0 };
      if (failsGate(row)) counts.alarms++;
      if (worse.has(keyOf(row))) counts.seen++;
      figures.set(keyOf(row), counts);
    }
  }
  const rows = [...figures.values()].map(({ row: { scenario, variant, figure, label, policy }, ...counts }) => ({
    scenario,
    variant,
    figure,
    label,
    seeds: seeds.get(scenario) ?? 0,
    alarms: rateOf(counts.alarms, runs),
    seen: policy === 'paired' ? rateOf(counts.seen, runs) : null,
  }));
  return { share, looksAgain, alarms: rateOf(alarms, runs), secondLooks: rateOf(secondLooks, runs), figures: rows };
}

/** How often the gate detects a planted regression in one figure. */
export function detectionRate(
  changed: Measurement,
  suite: readonly Builds[],
  { variant, figure }: Pick<FigurePlace, 'variant' | 'figure'>,
  { share, looksAgain }: GateMode,
  runs: number,
): HitRate {
  const random = seedrandom.alea(`regression:${share}`);
  const builds = suite.find(({ builds: [first] }) => first?.scenario === changed.scenario);
  if (builds?.policies[figure] === undefined)
    throw new RangeError(`found no figure ${figure} of ${changed.scenario} in the suite`);
  const level = significanceLevel(suite.map(unchangedCase));
  const key = keyOf({ scenario: changed.scenario, variant, figure });
  let seen = 0;
  for (let run = 0; run < runs; run++) {
    const drawn = drawRegressedCase(changed, builds, share, random);
    if (judgeLooks([drawn], looksAgain, level).figures.some((row) => isRegressed(row) && keyOf(row) === key)) seen++;
  }
  return rateOf(seen, runs);
}

/** A rate with its Wilson confidence interval. `runs` must be at least 1. */
function rateOf(hits: number, runs: number) {
  return { hits, runs, interval: wilsonInterval(hits, runs) };
}

function isRegressed({ judgement }: JudgedFigure): boolean {
  return judgement === 'regressed';
}

function keyOf({ scenario, variant, figure }: Pick<JudgedFigure, 'scenario' | 'variant' | 'figure'>): string {
  return `${scenario}/${variant}/${figure}`;
}
