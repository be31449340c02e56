import { sum } from 'simple-statistics';
import { isAbout, isLatency, isMedian, type RunRecord, scopeOf, splitFigure } from '../../../../sim/record/schema.ts';
import { harmCurve } from '../causes/harmed-requests.ts';

export type Measure = 'latency' | 'lost' | 'under-replicated' | 'copied' | 'imbalance';

interface Curve {
  readonly measure: Measure;
  /** By time bucket. */
  readonly values: (number | null)[];
}

const MEASURES = {
  lost: 'requests that fail each second',
  'under-replicated': 'under-replicated partitions',
  copied: 'bytes copied a second',
  imbalance: 'requests of the busiest data node over the mean',
};

/** The series of a run in which a missed figure shows, with the objective if that is a level of the series. */
export function curveOf(record: RunRecord, figure: string): Curve & { readonly limitMs: number | null } {
  const objective = record.scenario.slo.find((each) => each.figure === figure && isLatency(figure));
  return { ...seriesOf(record, figure), limitMs: objective?.max ?? null };
}

export function describeCurve(measure: Measure, figure: string): string {
  const { load, op } = scopeOf(figure);
  const percentile = `the ${isMedian(figure) ? 'median' : 'p99'} of ${op} requests by the time of their answer`;
  return `${measure === 'latency' ? percentile : MEASURES[measure]}${load === '' ? '' : ' over all loads'}`;
}

function seriesOf(record: RunRecord, figure: string): Curve {
  if (isLatency(figure)) return { measure: 'latency', values: harmCurve(record, figure) };
  if (isAbout(figure, 'losses', 'goodput') || splitFigure(figure).name === 'outageMs')
    return { measure: 'lost', values: harmCurve(record, figure) };
  if (isAbout(figure, 'redundancy', 'durability'))
    return { measure: 'under-replicated', values: record.durability.underReplicated };
  if (isAbout(figure, 'moves')) {
    const byCause = Object.values(record.ledger.movedBytes);
    const copiedIn = (bucket: number) => sum(byCause.map((bytes) => bytes[bucket] ?? 0));
    return { measure: 'copied', values: Array.from({ length: record.buckets.count }, (_, i) => copiedIn(i)) };
  }
  if (isAbout(figure, 'load', 'fill')) return { measure: 'imbalance', values: record.imbalance.peakToMean };
  return { measure: 'latency', values: harmCurve(record, 'allP99Ms') };
}
