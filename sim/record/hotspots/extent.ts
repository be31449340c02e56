import { itemAt } from '../../base/collections.ts';
import type { TimeBuckets } from '../buckets.ts';
import { type BucketSpan, type NodeRecord, QUEUEING_UTILISATION, type ResourcesByNode } from '../schema.ts';
import { bucketsWhileNodeRuns, peerComparer } from './peers.ts';
import { dominatesLink } from './saturation.ts';

/** A load is at a hotspot's level from this share of it on, if it is also nearer to that level than to the peers'. */
const MIN_LEVEL_SHARE = 0.8;
/** A hotspot outlasts a dip that lacks at most this much time of work at its level. Requests arrive at random. */
const MAX_DIP_MS = 500;
/** Another node shares a hotspot if it is at its level for this share of its time. */
const MIN_SHARED_TIME = 2 / 3;

/** How hot a node was in a span, as a yardstick for other times and other nodes. */
export interface HeatLevel {
  /** Extends a node's span both ways while its load stays at this level. */
  extend(node: NodeRecord, span: BucketSpan): BucketSpan;
  /** The time for which another node was at this level; undefined unless that is most of the span. */
  match(node: NodeRecord, span: BucketSpan): BucketSpan | undefined;
}

/**
 * Finds when and where a hotspot is, once a threshold has shown that there is one. A steady load near a threshold
 * crosses it at a random time, and on a random one of the nodes that share the load.
 */
export class HeatLevels {
  readonly #nodes: readonly NodeRecord[];
  readonly #resources: ResourcesByNode;
  readonly #buckets: TimeBuckets;
  readonly #loads: Record<'busy' | 'link' | 'share', ReturnType<typeof measure>>;

  constructor(nodes: readonly NodeRecord[], resources: ResourcesByNode, buckets: TimeBuckets) {
    const busierDirection = ({ id }: NodeRecord) => {
      const links = resources.of(id, 'link');
      return buckets.zeros().map((_, i) => Math.max(0, ...links.map(({ utilisation }) => utilisation[i] ?? 0)));
    };
    this.#nodes = nodes;
    this.#resources = resources;
    this.#buckets = buckets;
    this.#loads = {
      busy: measure(nodes, () => nodes.map(({ series }) => series.utilisation)),
      link: measure(nodes, () => nodes.map(busierDirection)),
      share: measure(nodes, () => requestsOverFairShare(nodes, buckets)),
    };
  }

  of(hot: NodeRecord, span: BucketSpan): HeatLevel {
    const isOfLink = this.#resources.busiest([hot.id], span) === 'link';
    const { seriesOf, compare } = isOfLink ? this.#loads.link() : this.#loadOf(hot, span);
    const { own, peers } = compare(hot, span);
    const floor = Math.max(MIN_LEVEL_SHARE * own, Math.min(own, (own + (peers ?? 0)) / 2));
    const maxDip = (own * MAX_DIP_MS) / this.#buckets.widthMs;
    const surplusOf = (node: NodeRecord) => seriesOf(node).map((load) => load - floor);
    return {
      extend: (node, within) => extendSpan(surplusOf(node), within, maxDip),
      match: (node, within) => {
        const surplus = surplusOf(node);
        const { from, to } = bestStretch(surplus, within);
        if (to - from < MIN_SHARED_TIME * (within.to - within.from)) return undefined;
        // An idle node is not hot for sharing a host with a busy one.
        if (isOfLink && !dominatesLink(node, this.#nodes, this.#resources, within)) return undefined;
        return extendSpan(surplus, { from, to }, maxDip);
      },
    };
  }

  /** A busy node is measured by what the heatmap shows. One with time to spare stands out only by its requests. */
  #loadOf(node: NodeRecord, span: BucketSpan) {
    const { busy, share } = this.#loads;
    return busy().compare(node, span).own >= QUEUEING_UTILISATION ? busy() : share();
  }
}

/** One kind of load of all nodes. It is computed on first use, since most runs have no hotspot. */
function measure(nodes: readonly NodeRecord[], compute: () => readonly (readonly number[])[]) {
  const build = () => {
    const series = new Map(compute().map((loads, i) => [nodes[i], loads]));
    const seriesOf = (node: NodeRecord) => series.get(node) ?? [];
    return { seriesOf, compare: peerComparer(nodes, seriesOf) };
  };
  let built: ReturnType<typeof build> | undefined;
  return () => {
    built ??= build();
    return built;
  };
}

function requestsOverFairShare(nodes: readonly NodeRecord[], buckets: TimeBuckets) {
  const weightOf = (node: NodeRecord) => node.loadWeight ?? node.weight;
  const totals = buckets.zeros().map(() => ({ requests: 0, weight: 0 }));
  for (const node of nodes) {
    for (const i of bucketsWhileNodeRuns(node, { from: 0, to: buckets.count })) {
      const total = itemAt(totals, i);
      total.requests += itemAt(node.series.requests, i);
      total.weight += weightOf(node);
    }
  }
  return nodes.map((node) =>
    totals.map(({ requests, weight }, i) => {
      const fair = (requests * weightOf(node)) / weight;
      return fair > 0 ? itemAt(node.series.requests, i) / fair : 0;
    }),
  );
}

/**
 * Moves each end of a span outwards to where the surplus sums highest, and gives up once the sum has fallen `maxDip`
 * below that (the X-drop extension of Altschul et al. 1990). So noise does not end a span, and a step ends it exactly.
 */
function extendSpan(surplus: readonly number[], { from, to }: BucketSpan, maxDip: number): BucketSpan {
  const reach = (outwards: readonly number[]) => {
    let length = 0;
    let sinceBest = 0;
    for (const [i, value] of outwards.entries()) {
      sinceBest += value;
      if (sinceBest < -maxDip) break;
      if (sinceBest <= 0) continue;
      length = i + 1;
      sinceBest = 0;
    }
    return length;
  };
  return { from: from - reach(surplus.slice(0, from).reverse()), to: to + reach(surplus.slice(to)) };
}

/** The part of a span with the highest sum (Kadane's algorithm); empty if no value is positive. */
function bestStretch(surplus: readonly number[], span: BucketSpan): BucketSpan {
  let best = { from: span.from, to: span.from, sum: 0 };
  let from = span.from;
  let sum = 0;
  for (let i = span.from; i < span.to; i++) {
    if (sum <= 0) {
      from = i;
      sum = 0;
    }
    sum += itemAt(surplus, i);
    if (sum > best.sum) best = { from, to: i + 1, sum };
  }
  return { from: best.from, to: best.to };
}
