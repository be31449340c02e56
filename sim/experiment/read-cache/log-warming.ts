import type { SimulatedNode } from '../../simulator/node.ts';
import type { MetadataView } from '../../store/metadata/view.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';
import { CacheWarmer, isNodeUpOrPaused } from './cache-warmer.ts';
import { earlierRequests, nextPassStartMs } from './earlier-requests.ts';

/** The interval at which a paused node is checked. A resumed node gets as long to hand its reads to the disk. */
const RESUME_POLL_MS = 10;

/**
 * Gives the caches the content that the first part of a log leaves: at time 0, and again whenever the rest starts over.
 * So no request finds its block because the fill, a scrub or an earlier pass of itself has put it there.
 */
export class LogCacheWarmer {
  readonly #cluster: Cluster;
  readonly #spec: ClusterSpec;
  readonly #plan: TrafficPlan;
  readonly #seed: number;
  readonly #originMs: number;
  /** The last leader's, which still knows the blocks while there is no leader. */
  #metadata: MetadataView;
  #warmer: CacheWarmer | undefined;

  constructor(cluster: Cluster, metadata: MetadataView, spec: ClusterSpec, plan: TrafficPlan, seed: number) {
    this.#cluster = cluster;
    this.#metadata = metadata;
    this.#spec = spec;
    this.#plan = plan;
    this.#seed = seed;
    this.#originMs = cluster.world.kernel.nowMs;
  }

  start(): void {
    for (const { disk } of this.#cluster.world.nodes()) if (disk.cache !== undefined) disk.cache.isUnderLog = true;
    this.#beginPass(0);
  }

  #beginPass(atMs: number): void {
    this.#warm(atMs);
    for (const node of this.#cluster.world.nodes()) if (node.state === 'paused') this.#endPassOnResume(node);
    const nextMs = nextPassStartMs(this.#plan, atMs);
    if (nextMs < this.#plan.durationMs)
      this.#cluster.world.kernel.post(nextMs - atMs, { onEvent: () => this.#beginPass(nextMs) }, 0);
  }

  /** The reads that wait for a paused node are of the earlier pass, although they reach its disk in this one. */
  #endPassOnResume(node: SimulatedNode): void {
    const { kernel } = this.#cluster.world;
    const { cache } = node.disk;
    if (cache === undefined || kernel.nowMs - this.#originMs > this.#plan.durationMs) return;
    cache.pass++;
    const onEvent = node.state === 'paused' ? () => this.#endPassOnResume(node) : () => void cache.pass++;
    kernel.post(RESUME_POLL_MS, { onEvent }, 0);
  }

  #warm(atMs: number): void {
    const warmer = this.#currentWarmer();
    const { kernel, nodes, streams } = warmer;
    let endMs: number | undefined;
    for (const { cache } of nodes.values()) {
      if (cache === undefined) continue;
      cache.pass++;
      if (this.#ageMs(cache.fillingSinceMs) === Infinity) cache.startWarming();
      else cache.lru.clear();
    }
    for (const request of earlierRequests(this.#plan, streams, atMs)) {
      if (endMs === undefined) {
        endMs = kernel.nowMs - request.atMs;
        for (const node of nodes.values()) node.cachesFromMs = endMs - this.#ageMs(node.cache?.fillingSinceMs);
      }
      kernel.run(Math.max(kernel.nowMs, endMs + request.atMs));
      warmer.play(request);
    }
  }

  /** A cache that was lost or added during the run gets only as much of the past as it has lived through. */
  #ageMs(fillingSinceMs: number | undefined): number {
    const { nowMs } = this.#cluster.world.kernel;
    const sinceMs = fillingSinceMs ?? nowMs;
    return sinceMs <= this.#originMs ? Infinity : nowMs - sinceMs;
  }

  /** Kept while the cluster stays the same: a short log has many passes, and balancers are slow to build. */
  #currentWarmer(): CacheWarmer {
    const { leader, dataNodes, world } = this.#cluster;
    const metadata = leader?.view ?? this.#metadata;
    const kept = metadata === this.#metadata && metadata.map === this.#warmer?.map ? this.#warmer : undefined;
    const hasSameNodes = [...dataNodes.keys()].every((id) => kept?.nodes.has(id) === isNodeUpOrPaused(world.node(id)));
    this.#metadata = metadata;
    this.#warmer = kept && hasSameNodes ? kept : new CacheWarmer(this.#cluster, metadata, this.#spec, this.#seed);
    return this.#warmer;
  }
}
