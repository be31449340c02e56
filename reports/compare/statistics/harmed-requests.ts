import { sumOf } from '../../../sim/base/collections.ts';
import { type RunRecord, splitFigureName } from '../../../sim/record/schema.ts';
import { bucketsInSpan, type TimeSpan } from './harm/incident.ts';
import type { RunRequestStats } from './harm/slow-limits.ts';
import { availabilityFigureOf } from './survivors.ts';

/** The client results that both a full trial and a probe run record. */
interface ClientResults extends Pick<RunRecord, 'operations' | 'figures'> {
  readonly harmed?: readonly { readonly figure: string; readonly requests: number }[] | undefined;
}

export function isHarmedRequestsFigure(figure: string): boolean {
  return splitFigureName(figure).name === 'harmedRequests';
}

/**
 * The number of requests that were lost, for an availability, or else slower than the figure's limit. Lost and slow
 * requests often have different causes, so `harmedRequests` is explained in those two parts.
 */
export function harmedRequests(results: ClientResults, figure: string): number {
  const { operations, figures, harmed = [] } = results;
  const [all] = operations;
  if (isHarmedRequestsFigure(figure))
    return Math.max(0, (figures[figure]?.value ?? 0) - harmedRequests(results, availabilityFigureOf(figure)));
  if (figure === 'availability' && all !== undefined) return all.failed + all.unknown;
  return harmed.find((each) => each.figure === figure)?.requests ?? 0;
}

/** The gets that were sent in a span, and failed. */
export function failedReadsIn(run: RunRequestStats, span: TimeSpan): number {
  const gets = (run.sent?.groups ?? []).filter(({ op }) => op === 'get');
  return sumOf(gets, ({ series }) => sumOf(bucketsInSpan(run, span), (bucket) => series.lost[bucket] ?? 0));
}
