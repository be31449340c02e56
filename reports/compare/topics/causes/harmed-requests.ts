import { isLatency, isMedian, type RunRecord, scopeOf, splitFigure } from '../../../../sim/record/schema.ts';
import { lostFigureOf } from '../../statistics/survivors.ts';

/** What a full trial and a probe both know of their clients. */
interface ClientResults extends Pick<RunRecord, 'operations' | 'figures'> {
  readonly harmed?: readonly { readonly figure: string; readonly requests: number }[] | undefined;
}

export function isHarmCount(figure: string): boolean {
  return splitFigure(figure).name === 'harmedRequests';
}

/**
 * The number of requests that were lost, for an availability, or else slower than the figure's limit. Lost and slow
 * requests often have different causes, so `harmedRequests` is explained in those two parts.
 */
export function harmedRequests(results: ClientResults, figure: string): number {
  const { operations, figures, harmed = [] } = results;
  const [all] = operations;
  if (isHarmCount(figure))
    return Math.max(0, (figures[figure]?.value ?? 0) - harmedRequests(results, lostFigureOf(figure)));
  if (figure === 'availability' && all !== undefined) return all.failed + all.unknown;
  return harmed.find((each) => each.figure === figure)?.requests ?? 0;
}

/** The series in which a figure's harm shows, over all loads: a latency in ms, or else the count of lost requests. */
export function harmCurve({ operations }: Pick<RunRecord, 'operations'>, figure: string): (number | null)[] {
  const series = operations.find(({ op }) => op === scopeOf(figure).op)?.series;
  if (series === undefined) return [];
  if (isLatency(figure) || isHarmCount(figure)) return isMedian(figure) ? series.p50Ms : series.p99Ms;
  return series.failed.map((failed, i) => failed + (series.unknown[i] ?? 0));
}
