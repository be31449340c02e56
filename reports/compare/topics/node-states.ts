import { NODE_STATES, type NodeRecord, type RunRecord } from '../../../sim/record/schema.ts';

export function nodeStateInBucket({ series }: NodeRecord, bucket: number): (typeof NODE_STATES)[number] | undefined {
  return NODE_STATES[series.state[bucket] ?? 0];
}

/** Whether a node's process ran in every time bucket of this span. */
export function isNodeRunningDuring(
  { series }: NodeRecord,
  { buckets }: RunRecord,
  fromMs: number,
  toMs: number,
): boolean {
  return series.state
    .slice(Math.max(0, Math.floor(fromMs / buckets.widthMs)), Math.floor(toMs / buckets.widthMs) + 1)
    .every((state) => NODE_STATES[state] === 'up' || NODE_STATES[state] === 'draining');
}
