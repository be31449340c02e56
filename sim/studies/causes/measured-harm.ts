import { harmedRequests } from '../../../reports/compare/answer.ts';
import type { ProbeRecord } from '../../experiment/observation/probe.ts';
import { type MeasuredHarm, wholeRunQuantileLevelOf } from '../../record/schema.ts';

/** Counts a run's lost or slow requests for one figure, and how many slow ones a percentile objective allows. */
export function measureHarm(run: ProbeRecord, figure: string, limitMs: number | null): MeasuredHarm {
  const value = run.figures[figure]?.value ?? null;
  const harmed = harmedRequests(run, figure);
  const quantile = wholeRunQuantileLevelOf(figure);
  const answered = run.harmed?.find((each) => each.figure === figure)?.answered;
  if (limitMs === null || value === null || quantile === undefined || answered === undefined) return { value, harmed };
  const allowed = Math.floor(answered * (1 - quantile));
  // The histogram rounds the percentile, so the allowance is adjusted to agree with it on whether the SLO is met.
  return { value, harmed, allowed: value > limitMs ? Math.min(allowed, harmed - 1) : Math.max(allowed, harmed) };
}
