import { dataNodeConfigSchema } from '../../store/datanode/config.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { anyVariantHasReadCache, hasReadCache } from '../cluster/machines.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';
import { CacheWarmer } from './cache-warmer.ts';
import { LogCacheWarmer } from './log-warming.ts';
import { CacheWarmUpTraffic } from './warm-up-traffic.ts';

/**
 * Warming stops after this many requests per replica of a key; replicas that are still unread then cause few misses.
 */
const REQUESTS_PER_REPLICA = 6;
/** The minimum number of warming requests, which balancers and queues need to settle however small the caches are. */
const MIN_REQUESTS = 4_000;

/** Limits the idle time before time 0. Scrubs with a longer period change the hit ratio too slowly to show in a run. */
const MAX_SCRUB_LEAD_MS = 120_000;

/**
 * The idle time before time 0 in which every node begins its first scrub. Otherwise the hit ratio would fall during the
 * run, as one scrub after another starts. Caches of size 0 get the same time, so that all variants meet the same
 * scrubs.
 */
export function scrubLeadMs(cluster: ClusterSpec): number {
  if (!anyVariantHasReadCache(cluster)) return 0;
  const place = { metadata: ['-'], zone: '-', rack: '-', host: '-' };
  const config = dataNodeConfigSchema.safeParse({ ...cluster.settings.dataNode, ...place }).data;
  return config?.scrub === 'on' ? Math.min(MAX_SCRUB_LEAD_MS, config.scrubPassMs) : 0;
}

/**
 * Fills the data nodes' caches at time 0: as generated traffic would have after a long time, or as the first part of a
 * log does. This takes no virtual time, and changes nothing but the caches.
 *
 * @param spec - The cluster with its unwrapped balancer, since a tap must not see these picks.
 */
export function warmCaches(cluster: Cluster, spec: ClusterSpec, plan: TrafficPlan, seed: number): void {
  const metadata = hasReadCache(spec) ? cluster.leader?.view : undefined;
  if (metadata === undefined) return;
  if (plan.splitLogs.length > 0) return new LogCacheWarmer(cluster, metadata, spec, plan, seed).start();
  const warmer = new CacheWarmer(cluster, metadata, spec, seed);
  const traffic = new CacheWarmUpTraffic(plan, warmer.streams);
  // Closed-loop traffic has at most one read in flight per user.
  const maxOpen = plan.loads(warmer.streams).reduce((sum, { closedLoop }) => sum + (closedLoop?.users ?? Infinity), 0);
  // The first pass has no disk queues: a balancer that avoids slow, cold nodes might never let them get warm.
  for (const hasQueues of [false, true]) {
    warmer.hasQueues = hasQueues;
    const maxRequests = REQUESTS_PER_REPLICA * plan.keyCount * spec.replication;
    turnCachesOver(warmer, maxRequests, () => playNext(warmer, traffic, maxOpen));
  }
}

/** Plays requests until each cache has replaced its whole content, or until more requests would change little. */
function turnCachesOver({ nodes }: CacheWarmer, maxRequests: number, playOne: () => void): void {
  const caches = [...nodes.values()].flatMap(({ cache }) => cache?.lru ?? []);
  let waiting = caches.map((lru) => ({ lru, goalBytes: lru.evictedBytes + lru.capacityBytes }));
  let played = 0;
  do {
    for (let i = 0; i < MIN_REQUESTS; i++) playOne();
    played += MIN_REQUESTS;
    waiting = waiting.filter(({ lru, goalBytes }) => lru.evictedBytes < goalBytes);
  } while (waiting.length > 0 && played < maxRequests);
}

function playNext(warmer: CacheWarmer, traffic: CacheWarmUpTraffic, maxOpen: number): void {
  const request = traffic.next();
  if (request === undefined) return;
  const { kernel, random } = warmer;
  kernel.run(kernel.nowMs + random.exponential(1 / traffic.requestsPerMs));
  if (warmer.openReads >= maxOpen) kernel.runUntil(() => warmer.openReads < maxOpen, Infinity);
  warmer.play(request);
}
