import { judge } from '../judge/judge.ts';
import type { Measurement } from '../measurement.ts';
import { failsGate, type JudgedFigure } from '../result.ts';
import { type Builds, unchangedCase } from './draw.ts';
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
 * @param shares - The shares of each scenario's seeds to try, which shows whether fewer seeds would be enough.
 * @param runs - The number of gate runs to draw for each share.
 */
export function estimateGatePower(
  suite: readonly Builds[],
  planted: readonly PlantedRegression[],
  shares: readonly number[],
  runs: number,
) {
  return {
    wholeRuns: judgeAllBuildPairs(suite),
    drawn: shares.map((share) => resampleErrorRates(suite, share, runs)),
    planted: planted.map(({ description, changed, ...place }) => ({
      description,
      judged: judgePlantedRegression(changed, suite, { scenario: changed.scenario, ...place }),
      seen: shares.map((share) => detectionRate(changed, suite, place, share, runs)),
    })),
  };
}

/**
 * Judges every ordered pair of builds; each failure is a false alarm. The pairs share trials and are not independent,
 * so the result has no confidence interval.
 */
function judgeAllBuildPairs(suite: readonly Builds[]) {
  const builds = (suite[0]?.builds ?? []).map((_, i) => i);
  const pairs = builds.flatMap((base) => builds.filter((head) => head !== base).map((head) => [base, head] as const));
  const rows = pairs.map(([base, head]) =>
    judge(
      suite.map(({ builds: measured, policies }) => {
        const baseline = measured[base];
        const now = measured[head];
        if (baseline === undefined || now === undefined)
          throw new RangeError(`builds: found ${measured.length}, must be ${builds.length} in every scenario`);
        return { baseline, head: now, policies };
      }),
    ).filter(failsGate),
  );
  return { runs: pairs.length, alarms: rows.filter((failed) => failed.length > 0).length, failed: rows.flat() };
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
  const row = judge(cases).find(
    (judged) => judged.scenario === scenario && judged.variant === variant && judged.figure === figure,
  );
  if (row === undefined) throw new RangeError(`found no figure ${figure} of ${scenario} ${variant} in the suite`);
  return row;
}
