import { max, sum } from 'simple-statistics';
import type { Backend } from '../../algorithms/balancers/balancer.ts';
import { createBalancer } from '../../algorithms/balancers/registry.ts';
import { hashKey } from '../../algorithms/hashes/hash.ts';
import { Lru } from '../../simulator/disk/lru.ts';
import { Kernel } from '../../simulator/kernel/kernel.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import type { TrafficRequest } from '../../traffic/request.ts';
import { dataMachines } from '../cluster/machines.ts';
import { redundancySchemeOf } from '../schema/cluster-code.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';
import { earlierRequests, lastPassStartMs, nextPassStartMs } from './earlier-requests.ts';
import { CacheWarmUpTraffic } from './warm-up-traffic.ts';

const WARMING_REQUESTS = { perKey: 10, most: 300_000 };
const TRIED_KEYS = 20;
const PICKS_PER_KEY = 8;

/**
 * Estimates which gets the data nodes' caches serve, without running a cluster. It models all caches as one warm,
 * evenly used cache. Real caches do somewhat worse, since nodes get unequal shares and scrubbing evicts blocks.
 */
export class CacheHitEstimator {
  readonly #lru: Lru;
  /** How many copies of an object's bytes are cached after a read; `#writtenCopies` is the same after a write. */
  readonly #readCopies: number;
  readonly #writtenCopies: number;
  readonly #maxRequestBytes: number;
  readonly #plan: TrafficPlan;
  readonly #kernel = new Kernel('expected hits');
  readonly #hasLog: boolean;
  /** When the cache must be warmed from the logs again; never without a log. */
  #nextPassMs = Infinity;

  constructor(cluster: ClusterSpec, plan: TrafficPlan) {
    const { overhead, striped } = redundancySchemeOf(cluster);
    const sizes = dataMachines(cluster).map(({ disk }) => disk.cacheBytes ?? 0);
    this.#lru = new Lru(sum(sizes), cluster.data.cachePolicy);
    this.#readCopies = striped || mayHaveKeyAffinity(cluster) ? 1 : overhead;
    this.#writtenCopies = overhead;
    this.#maxRequestBytes = Math.min(max(sizes), cluster.data.cacheMaxObjectBytes ?? Infinity);
    this.#plan = plan;
    this.#hasLog = plan.splitLogs.length > 0;
    if (this.#hasLog) this.#nextPassMs = 0;
    else this.#warmFromOpeningTraffic();
  }

  /** Applies the next request to the cache, and returns whether it is a get that needs no disk. */
  serves(request: TrafficRequest): boolean {
    if (request.atMs >= this.#nextPassMs) this.#warmFromLogs(request.atMs);
    return this.#apply(request);
  }

  #warmFromOpeningTraffic(): void {
    const traffic = new CacheWarmUpTraffic(this.#plan, (purpose) => this.#kernel.stream(purpose));
    const most = Math.min(WARMING_REQUESTS.most, WARMING_REQUESTS.perKey * this.#plan.keyCount);
    for (let i = 0; i < most && this.#lru.evictedBytes === 0; i++) {
      const request = traffic.next();
      if (request !== undefined) this.#apply(request);
    }
  }

  #warmFromLogs(nowMs: number): void {
    const passMs = lastPassStartMs(this.#plan, nowMs);
    this.#lru.clear();
    for (const request of earlierRequests(this.#plan, (purpose) => this.#kernel.stream(purpose), passMs))
      this.#apply(request);
    this.#nextPassMs = nextPassStartMs(this.#plan, nowMs);
  }

  #apply({ op, key, sizeBytes, detail }: TrafficRequest): boolean {
    const { startBytes = 0, lengthBytes = sizeBytes } = detail?.range ?? {};
    if (lengthBytes > this.#maxRequestBytes) return false;
    if (op === 'put') {
      this.#lru.add(undefined, sizeBytes * (this.#writtenCopies - this.#readCopies));
      this.#lru.supersede(key, sizeBytes * this.#readCopies);
    }
    if (op !== 'get') return false;
    const part = lengthBytes < sizeBytes ? `${key}\n${Math.floor(startBytes / lengthBytes)}` : key;
    if (this.#lru.use(key) || this.#lru.use(part)) return true;
    this.#lru.add(part, lengthBytes * this.#readCopies);
    // Generated traffic has read every object before, so a cache that has never been full would hold it.
    return !this.#hasLog && this.#lru.evictedBytes === 0;
  }
}

/**
 * Whether the balancer has key affinity: all gateways send a key's reads to the same idle replica. Custom code may run
 * only in a worker, so it is assumed to have affinity, which underestimates the load rather than overestimating it.
 */
export function mayHaveKeyAffinity({ balancer: { name, options }, zones, gateways }: ClusterSpec): boolean {
  if (typeof name !== 'string') return true;
  const kernel = new Kernel('affinity');
  const zoneAt = (position: number) => zones[position % zones.length] ?? '';
  const replicas = [0, 1, 2].map((index): Backend => {
    return { id: `data-${index + 1}`, index, zone: zoneAt(index), weight: 1, inFlight: 0 };
  });
  const allZones = Array.from({ length: gateways.count }, (_, position) => zoneAt(position));
  const instances = allZones.slice(0, 2).map((zone, position) => {
    const seat = { zone, position, zones: allZones };
    const random = kernel.stream(`balancer ${position}`);
    const instance = createBalancer(name, options, { random, nowMs: () => 0, probe: () => {}, seat });
    instance.update(replicas);
    return instance;
  });
  return Array.from({ length: TRIED_KEYS }, (_, i) => `key-${i}`).every((key) => {
    const picks = instances.flatMap((instance) =>
      Array.from({ length: PICKS_PER_KEY }, () => {
        const picked = instance.pick(replicas, { key, keyHash: hashKey(key) });
        instance.onDone(picked, 'ok', 1);
        return picked;
      }),
    );
    return new Set(picks).size === 1;
  });
}
