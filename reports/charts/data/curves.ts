import { sum } from 'simple-statistics';
import { isAbout, isMedian, type RunRecord, requestScopeOf, splitFigureName } from '../../../sim/record/schema.ts';
import { availabilityFigureOf, harmedRequests } from '../../compare/answer.ts';
import { chooseBins, MAX_TIME_BINS } from './bins.ts';
import { latencySeries, lostRequestSeries } from './latency-series.ts';

export type CurveMetric = 'latency' | 'lost' | 'under-replicated' | 'copied' | 'imbalance';

/** Selects the metric that a chart plots when it compares a run with its replay without a cause or with a remedy. */
export interface PlottedMetric {
  readonly figure: string;
  readonly measure: CurveMetric;
  /** Whether requests are binned by send time. Older results bin them by response time. */
  readonly isBySending: boolean;
}

const MEASURES = {
  lost: 'failed requests each second',
  'under-replicated': 'under-replicated partitions',
  copied: 'bytes copied a second',
  imbalance: 'requests of the busiest data node over the mean',
};

export function plottedMetricForCause(figure: string, limitMs: number | null, isBySending: boolean): PlottedMetric {
  return { figure, measure: limitMs === null ? 'lost' : 'latency', isBySending };
}

/** Chooses the metric to plot for a missed objective. The run without the remedy decides for both curves. */
export function plottedMetricForRemedy(untreated: RunRecord, figure: string, isBySending: boolean): PlottedMetric {
  const showing = (measure: CurveMetric) => ({ figure, measure, isBySending });
  if (isAbout(figure, 'losses', 'goodput') || splitFigureName(figure).name === 'outageMs') {
    // An outage that only delayed requests is plotted as latency, except in older results, which stored lost requests.
    return showing(isBySending && harmedRequests(untreated, availabilityFigureOf(figure)) === 0 ? 'latency' : 'lost');
  }
  if (isAbout(figure, 'redundancy', 'durability')) return showing('under-replicated');
  if (isAbout(figure, 'moves')) return showing('copied');
  return showing(isAbout(figure, 'load', 'fill') ? 'imbalance' : 'latency');
}

/**
 * A run's metric in each time bucket, over all workloads. Quantiles cannot be merged later, so each bucket holds the
 * latency of the whole chart bin that contains it.
 */
export function curveOf(record: RunRecord, { figure, measure, isBySending }: PlottedMetric): (number | null)[] {
  const run = isBySending ? record : { ...record, sent: undefined };
  const { count } = record.buckets;
  const buckets = Array.from({ length: count }, (_, i) => i);
  switch (measure) {
    case 'latency': {
      const bins = chooseBins(count, isBySending ? MAX_TIME_BINS : count);
      const steps = latencySeries(run, requestScopeOf(figure).op, isMedian(figure) ? 0.5 : 0.99, bins);
      return buckets.map((i) => steps[Math.floor(i / bins.merged)] ?? null);
    }
    case 'lost':
      return lostRequestSeries(run);
    case 'under-replicated':
      return record.durability.underReplicated;
    case 'copied':
      return buckets.map((i) => sum(Object.values(record.ledger.movedBytes).map((bytes) => bytes[i] ?? 0)));
    case 'imbalance':
      return record.imbalance.peakToMean;
  }
}

export function plottedMetricLabel({ measure, figure }: PlottedMetric): string {
  const { load, op } = requestScopeOf(figure);
  const percentile = `the ${isMedian(figure) ? 'median' : 'p99'} of ${op} requests`;
  return `${measure === 'latency' ? percentile : MEASURES[measure]}${load === '' ? '' : ' over all loads'}`;
}
