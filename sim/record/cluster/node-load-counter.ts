import { itemAt } from '../../base/collections.ts';
import type { TrackedNode } from './node-table.ts';

/** Load of one node over a span of time. */
export interface NodeRequestsAndWeight {
  readonly node: TrackedNode;
  readonly requests: number;
  /**
   * The node's weight, scaled by the share of the span for which it was live. Its fair share is proportional to this
   * value.
   */
  readonly weight: number;
}

/**
 * Counts each data node's requests over a span of time, such as a bucket, window or phase. It subtracts running totals,
 * so additional spans cost nothing per request.
 */
export class NodeRequestCounter {
  readonly #nodes: readonly TrackedNode[];
  #startMs = 0;
  readonly #requests: Float64Array;
  readonly #liveMs: Float64Array;

  constructor(nodes: readonly TrackedNode[]) {
    this.#nodes = nodes;
    this.#requests = new Float64Array(nodes.length);
    this.#liveMs = new Float64Array(nodes.length);
    this.restart(0);
  }

  restart(nowMs: number): void {
    this.#startMs = nowMs;
    this.#nodes.forEach((node, i) => {
      this.#requests[i] = node.requests;
      this.#liveMs[i] = node.liveMs(nowMs);
    });
  }

  /** Returns the load of each node that was live for at least `minLiveShare` (0 to 1) of the span. */
  loads(nowMs: number, minLiveShare = 0.5): NodeRequestsAndWeight[] {
    const lengthMs = nowMs - this.#startMs;
    const loads: NodeRequestsAndWeight[] = [];
    if (lengthMs <= 0) return loads;
    for (const [i, node] of this.#nodes.entries()) {
      const liveShare = (node.liveMs(nowMs) - itemAt(this.#liveMs, i)) / lengthMs;
      if (liveShare < minLiveShare || liveShare <= 0) continue;
      loads.push({
        node,
        requests: node.requests - itemAt(this.#requests, i),
        weight: node.loadWeight * Math.min(1, liveShare),
      });
    }
    return loads;
  }
}
