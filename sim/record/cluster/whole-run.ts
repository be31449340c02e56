import type { NodeRecord } from '../schema.ts';
import { type Evenness, evenness } from './evenness.ts';
import type { TrackedNode } from './node-table.ts';

/** With fewer requests per node in the whole run, evenness mostly measures chance. */
const MIN_REQUESTS_PER_NODE = 10;
/**
 * Nodes that were live for a smaller share of the run are ignored: they had no time to take their share of the load.
 */
const MIN_LIVE_SHARE = 0.1;

/** Load of one node in the buckets that begin after warm-up. */
export interface NodeLoadTotal extends NonNullable<NodeRecord['total']> {
  readonly node: TrackedNode;
  /** The share of the time after warm-up for which the node was live. */
  readonly liveShare: number;
}

/** Evenness of the data nodes' load over the whole run, after warm-up. Null with too few requests. */
export interface WholeRunEvenness {
  readonly bytes: Evenness | null;
  readonly busy: Evenness | null;
  /** Evenness of the requests that the gateways forwarded. */
  readonly gateways: Evenness | null;
}

/**
 * Measures evenness over the whole run. Bytes are divided by weight, but busy time is not: a node with twice the weight
 * and twice the load is equally busy.
 */
export function wholeRunEvenness(totals: readonly NodeLoadTotal[]): WholeRunEvenness {
  const live = (role: string) =>
    totals.filter(({ node, liveShare }) => node.info.role === role && liveShare >= MIN_LIVE_SHARE);
  const nodes = live('data');
  const requests = nodes.reduce((sum, total) => sum + total.requests, 0);
  if (requests < MIN_REQUESTS_PER_NODE * nodes.length) return { bytes: null, busy: null, gateways: null };
  return {
    bytes: evenness(nodes.map(({ bytes, node, liveShare }) => ({ load: bytes, weight: node.loadWeight * liveShare }))),
    busy: evenness(nodes.map(({ busyShare, liveShare }) => ({ load: busyShare * liveShare, weight: liveShare }))),
    gateways: evenness(live('gateway').map(({ node, liveShare }) => ({ load: node.forwarded, weight: liveShare }))),
  };
}
