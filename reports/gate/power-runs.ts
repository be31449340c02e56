import { judge } from './judge.ts';
import type { Measurement } from './measurement.ts';
import { type Builds, unchanged } from './power-draw.ts';
import type { FigurePlace } from './power-rates.ts';
import type { JudgedFigure } from './result.ts';
import { fails } from './result.ts';

/** Gate runs without resampling: each build against every other. */
export interface WholeRuns {
  readonly runs: number;
  /** Those that failed. They share their trials, so no interval could be honest. */
  readonly alarms: number;
  /** What failed in them. */
  readonly failed: readonly JudgedFigure[];
}

/** Judges every pair of builds, either way round. They are equally good, so each failure is a false alarm. */
export function wholeRuns(suite: readonly Builds[]): WholeRuns {
  const builds = (suite[0]?.builds ?? []).map((_, i) => i);
  const pairs = builds.flatMap((base) => builds.filter((head) => head !== base).map((head) => [base, head] as const));
  const rows = pairs.map(([base, head]) =>
    judge(
      suite.map(({ builds: measured, policies }) => {
        const [baseline, now] = [measured[base], measured[head]];
        if (baseline === undefined || now === undefined)
          throw new RangeError(`builds: found ${measured.length}, must be ${builds.length} in every scenario`);
        return { baseline, head: now, policies };
      }),
    ).filter(fails),
  );
  return { runs: pairs.length, alarms: rows.filter((failed) => failed.length > 0).length, failed: rows.flat() };
}

/** What one gate run makes of a figure when one scenario has a real regression in it. @throws RangeError if there is no such figure */
export function judgeChanged(
  changed: Measurement,
  suite: readonly Builds[],
  place: Omit<FigurePlace, 'label'>,
): JudgedFigure {
  const cases = suite.map((builds) => {
    const plain = unchanged(builds);
    return changed.scenario === plain.head.scenario ? { ...plain, head: changed } : plain;
  });
  const { scenario, variant, figure } = place;
  const row = judge(cases).find(
    (judged) => judged.scenario === scenario && judged.variant === variant && judged.figure === figure,
  );
  if (row === undefined) throw new RangeError(`found no figure ${figure} of ${scenario} ${variant} in the suite`);
  return row;
}
