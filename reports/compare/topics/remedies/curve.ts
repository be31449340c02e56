import { sum } from 'simple-statistics';
import { isLatency, type RunRecord } from '../../../../sim/record/schema.ts';
import { harmCurve } from '../causes/harmed-requests.ts';

export interface Curve {
  readonly measure: 'latency' | 'lost' | 'under-replicated' | 'copied' | 'imbalance';
  /** By time bucket. */
  readonly values: (number | null)[];
}

/** The series of a run in which a missed figure shows. */
export function curveOf(record: RunRecord, figure: string): Curve {
  if (isLatency(figure)) return { measure: 'latency', values: harmCurve(record, figure) };
  if (/(availability|failed|unknown|goodputPerS|outageMs)$/.test(figure))
    return { measure: 'lost', values: harmCurve(record, figure) };
  if (/^(timeToFullRedundancy|underReplicated|unavailable|lostPartitions)/.test(figure))
    return { measure: 'under-replicated', values: record.durability.underReplicated };
  if (/^(timeToBalance|balance|bytesMoved)/.test(figure)) {
    const byCause = Object.values(record.ledger.movedBytes);
    const copiedIn = (bucket: number) => sum(byCause.map((bytes) => bytes[bucket] ?? 0));
    return { measure: 'copied', values: Array.from({ length: record.buckets.count }, (_, i) => copiedIn(i)) };
  }
  if (/peakToMean$|^hotspotSeconds$/i.test(figure))
    return { measure: 'imbalance', values: record.imbalance.peakToMean };
  return { measure: 'latency', values: harmCurve(record, 'allP99Ms') };
}
