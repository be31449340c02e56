import { sum } from 'simple-statistics';
import { isAbout, isMedian, type RunRecord, scopeOf, splitFigure } from '../../../sim/record/schema.ts';
import { harmedRequests, lostFigureOf } from '../../compare/answer.ts';
import { binsFor, MAX_STEPS } from './bins.ts';
import { latencySeries, lostSeries } from './latency-series.ts';

export type Measure = 'latency' | 'lost' | 'under-replicated' | 'copied' | 'imbalance';

/** What both lines of a cause's or a remedy's chart show. */
export interface CurveSubject {
  readonly figure: string;
  readonly measure: Measure;
  /** False for the curves of older results, whose requests go by the time of the answer. */
  readonly isBySending: boolean;
}

const MEASURES = {
  lost: 'requests lost each second',
  'under-replicated': 'under-replicated partitions',
  copied: 'bytes copied a second',
  imbalance: 'requests of the busiest data node over the mean',
};

export function causeSubject(figure: string, limitMs: number | null, isBySending: boolean): CurveSubject {
  return { figure, measure: limitMs === null ? 'lost' : 'latency', isBySending };
}

/** The series in which a missed figure shows. The run without the remedy chooses it for both lines. */
export function remedySubject(untreated: RunRecord, figure: string, isBySending: boolean): CurveSubject {
  const showing = (measure: Measure) => ({ figure, measure, isBySending });
  if (isAbout(figure, 'losses', 'goodput') || splitFigure(figure).name === 'outageMs') {
    // Older results stored the lost requests even where the clients only waited.
    return showing(isBySending && harmedRequests(untreated, lostFigureOf(figure)) === 0 ? 'latency' : 'lost');
  }
  if (isAbout(figure, 'redundancy', 'durability')) return showing('under-replicated');
  if (isAbout(figure, 'moves')) return showing('copied');
  return showing(isAbout(figure, 'load', 'fill') ? 'imbalance' : 'latency');
}

/**
 * A run's curve by time bucket, over all loads. Quantiles cannot be merged later, so each bucket holds the latency of
 * the picture's step in which it lies.
 */
export function curveOf(record: RunRecord, { figure, measure, isBySending }: CurveSubject): (number | null)[] {
  const run = isBySending ? record : { ...record, sent: undefined };
  const { count } = record.buckets;
  const buckets = Array.from({ length: count }, (_, i) => i);
  switch (measure) {
    case 'latency': {
      const bins = binsFor(count, isBySending ? MAX_STEPS : count);
      const steps = latencySeries(run, scopeOf(figure).op, isMedian(figure) ? 0.5 : 0.99, bins);
      return buckets.map((i) => steps[Math.floor(i / bins.merged)] ?? null);
    }
    case 'lost':
      return lostSeries(run);
    case 'under-replicated':
      return record.durability.underReplicated;
    case 'copied':
      return buckets.map((i) => sum(Object.values(record.ledger.movedBytes).map((bytes) => bytes[i] ?? 0)));
    case 'imbalance':
      return record.imbalance.peakToMean;
  }
}

export function describeCurve({ measure, figure }: CurveSubject): string {
  const { load, op } = scopeOf(figure);
  const percentile = `the ${isMedian(figure) ? 'median' : 'p99'} of ${op} requests`;
  return `${measure === 'latency' ? percentile : MEASURES[measure]}${load === '' ? '' : ' over all loads'}`;
}
