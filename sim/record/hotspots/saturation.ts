import type { Buckets } from '../buckets.ts';
import type { NodeRecord } from '../schema.ts';
import { type BucketSpan, peerComparer } from './peers.ts';

const SATURATED = 0.95;
/** Saturation must last this long. Chance can keep even a moderately loaded node busy for a shorter time. */
const MIN_SATURATED_MS = 2_000;
/**
 * Peers always have headroom below the utilisation `min`, and never above `max`. Between the two, {@link headroomLimit}
 * decides.
 */
const HEADROOM_LIMIT = { min: 0.7, max: 0.85 };
/**
 * If a node's queue is this many times as long as its peers', they count as having headroom unless they are saturated.
 */
const LONG_QUEUE_RATIO = 10;

/**
 * Finds the periods in which data nodes are saturated. Such a period is a hotspot if the node's peers have headroom,
 * and otherwise an overload.
 */
export function findSaturation(nodes: readonly NodeRecord[], buckets: Buckets) {
  const length = Math.ceil(MIN_SATURATED_MS / buckets.widthMs);
  const busy = peerComparer(nodes, ({ series }) => series.utilisation);
  const queue = peerComparer(nodes, ({ series }) => series.queueMean);
  const served = peerComparer(nodes, ({ series }) => series.requests);
  const havePeersHeadroom = (node: NodeRecord, span: BucketSpan) => {
    const peersBusy = busy(node, span).peers;
    const peersRequests = served(node, span).peers;
    const waiting = queue(node, span);
    if (peersBusy === null || peersRequests === null || waiting.peers === null) return false;
    const hasLongQueue = waiting.own > LONG_QUEUE_RATIO * waiting.peers;
    return peersBusy < (hasLongQueue ? SATURATED : headroomLimit(length * peersRequests));
  };
  const overloaded = buckets.zeros();
  const hot = nodes.map((node) => {
    const marks = buckets.zeros();
    for (let from = 0; from + length <= buckets.count; from++) {
      const span = { from, to: from + length };
      if (busy(node, span).own <= SATURATED) continue;
      (havePeersHeadroom(node, span) ? marks : overloaded).fill(1, span.from, span.to);
    }
    return { node, spans: markedSpans(marks) };
  });
  return { hot, overloaded: markedSpans(overloaded) };
}

/** The utilisation above which chance alone, three standard deviations of the request count, would saturate a node. */
function headroomLimit(requests: number): number {
  return Math.min(HEADROOM_LIMIT.max, Math.max(HEADROOM_LIMIT.min, SATURATED / (1 + 3 / Math.sqrt(requests))));
}

function markedSpans(marks: readonly number[]): BucketSpan[] {
  return marks.flatMap((mark, from) => (mark && !marks[from - 1] ? { from, to: [...marks, 0].indexOf(0, from) } : []));
}
