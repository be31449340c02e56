import type { Measurement } from '../measurement.ts';
import { failsGate, type JudgedFigure, lacksSecondLook } from '../result.ts';
import { type Builds, unchangedCase } from './draw.ts';
import { type GateMode, judgeLooks } from './looks.ts';
import { detectionRate, type FigurePlace, resampleErrorRates } from './rates.ts';

/** A regression that was planted in the code, and the scenario's measurement with that regression. */
export interface PlantedRegression extends Omit<FigurePlace, 'label' | 'scenario'> {
  readonly description: string;
  readonly changed: Measurement;
}

/** The gate's false alarm rate and detection rate. */
export type GatePower = ReturnType<typeof estimateGatePower>;

/**
 * Estimates the gate's error rates from measurements with harmless changes and with planted regressions.
 *
 * @param suite - Every scenario, measured without a change and with each harmless change.
 * @param runs - The number of gate runs to draw for each mode. Modes with the same share judge the same runs.
 */
export function estimateGatePower(
  suite: readonly Builds[],
  planted: readonly PlantedRegression[],
  modes: readonly GateMode[],
  runs: number,
) {
  return {
    wholeRuns: judgeAllBuildPairs(suite, false),
    wholeRunsWithSecondLook: judgeAllBuildPairs(suite, true),
    drawn: modes.map((mode) => resampleErrorRates(suite, mode, runs)),
    planted: planted.map(({ description, changed, ...place }) => ({
      description,
      judged: judgePlantedRegression(changed, suite, { scenario: changed.scenario, ...place }),
      seen: modes.map((mode) => detectionRate(changed, suite, place, mode, runs)),
    })),
  };
}

/**
 * Judges every ordered pair of builds; each failure is a false alarm. The pairs share trials and are not independent,
 * so the result has no confidence interval.
 */
function judgeAllBuildPairs(suite: readonly Builds[], looksAgain: boolean) {
  const builds = (suite[0]?.builds ?? []).map((_, i) => i);
  const pairs = builds.flatMap((base) => builds.filter((head) => head !== base).map((head) => [base, head] as const));
  const judged = pairs.map(([base, head]) =>
    judgeLooks(
      suite.map(({ builds: measured, policies }) => {
        const baseline = measured[base];
        const now = measured[head];
        if (baseline === undefined || now === undefined)
          throw new RangeError(`builds: found ${measured.length}, must be ${builds.length} in every scenario`);
        return { baseline, head: now, policies };
      }),
      looksAgain,
    ),
  );
  const rows = judged.map(({ figures }) => figures.filter(failsGate));
  const secondLooks = judged.filter(({ hasLookedAgain }) => hasLookedAgain).length;
  return {
    runs: pairs.length,
    alarms: rows.filter((failed) => failed.length > 0).length,
    secondLooks,
    undecided: judged.filter(({ figures }) => figures.some(lacksSecondLook)).length,
    failed: rows.flat(),
  };
}

/** Judges a figure in one gate run with a planted regression. @throws RangeError if there is no such figure */
function judgePlantedRegression(
  changed: Measurement,
  suite: readonly Builds[],
  place: Omit<FigurePlace, 'label'>,
): JudgedFigure {
  const cases = suite.map((builds) => {
    const plain = unchangedCase(builds);
    return changed.scenario === plain.head.scenario ? { ...plain, head: changed } : plain;
  });
  const { scenario, variant, figure } = place;
  const row = judgeLooks(cases, true).figures.find(
    (judged) => judged.scenario === scenario && judged.variant === variant && judged.figure === figure,
  );
  if (row === undefined) throw new RangeError(`found no figure ${figure} of ${scenario} ${variant} in the suite`);
  return row;
}
