import { sumSimple } from 'simple-statistics';
import { itemAt } from '../../base/collections.ts';
import { type BucketSpan, NODE_STATES, type NodeRecord } from '../schema.ts';

/** Returns a node's mean over a span, and the mean of the other data nodes, which is null if none of them ran. */
export type PeerComparer = (
  node: NodeRecord,
  span: BucketSpan,
) => { readonly own: number; readonly peers: number | null };

const RUNNING = [NODE_STATES.indexOf('up'), NODE_STATES.indexOf('draining')];

export function sumOver(series: readonly number[], { from, to }: BucketSpan): number {
  return sumSimple(series.slice(from, to));
}

/** Builds a function that compares one data node's series with its peers' mean. A peer counts only while it runs. */
export function peerComparer(
  nodes: readonly NodeRecord[],
  seriesOf: (node: NodeRecord) => readonly number[],
): PeerComparer {
  const runs = (node: NodeRecord, bucket: number) => Number(RUNNING.includes(itemAt(node.series.state, bucket)));
  const sums: number[] = [];
  const counts: number[] = [];
  for (const node of nodes) {
    for (const [i, value] of seriesOf(node).entries()) {
      sums[i] = (sums[i] ?? 0) + runs(node, i) * value;
      counts[i] = (counts[i] ?? 0) + runs(node, i);
    }
  }
  return (node, span) => {
    const series = seriesOf(node);
    let own = 0;
    let others = 0;
    let count = 0;
    for (let i = span.from; i < span.to; i++) {
      const value = itemAt(series, i);
      const running = runs(node, i);
      own += value;
      others += itemAt(sums, i) - running * value;
      count += itemAt(counts, i) - running;
    }
    return { own: own / (span.to - span.from), peers: count === 0 ? null : Math.max(0, others) / count };
  };
}

export function bucketsWhileNodeRuns({ series }: NodeRecord, { from, to }: BucketSpan): number[] {
  const running: number[] = [];
  for (let i = from; i < to; i++) if (RUNNING.includes(itemAt(series.state, i))) running.push(i);
  return running;
}
