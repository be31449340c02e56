import type { Buckets } from '../buckets.ts';
import type { NodeRecord } from '../schema.ts';
import { type BucketSpan, peerComparer } from './peers.ts';

const SATURATED = 0.95;
/** Chance keeps a moderately loaded node busy for a shorter time. */
const MIN_SATURATED_MS = 2_000;
/** Peers have room below the first share, and none above the second. Between them, chance decides: see `roomBelow`. */
const HEADROOM_LIMIT = { min: 0.7, max: 0.85 };
/** A node whose queue is so many times theirs stands out among any peers that are not saturated. */
const LONG_QUEUE_RATIO = 10;

/** Each time for which a data node is saturated is a hotspot if its peers have room, and else an overload. */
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

/** The utilisation from which three standard deviations of so many requests saturate one node or another. */
function headroomLimit(requests: number): number {
  return Math.min(HEADROOM_LIMIT.max, Math.max(HEADROOM_LIMIT.min, SATURATED / (1 + 3 / Math.sqrt(requests))));
}

function markedSpans(marks: readonly number[]): BucketSpan[] {
  return marks.flatMap((mark, from) => (mark && !marks[from - 1] ? { from, to: [...marks, 0].indexOf(0, from) } : []));
}
