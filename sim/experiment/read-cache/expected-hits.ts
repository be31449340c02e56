import type { Backend } from '../../algorithms/balancers/balancer.ts';
import { createBalancer } from '../../algorithms/balancers/registry.ts';
import { hashKey } from '../../algorithms/hashes/hash.ts';
import { Lru } from '../../simulator/disk/lru.ts';
import { Kernel } from '../../simulator/kernel/kernel.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import type { TrafficRequest } from '../../traffic/request.ts';
import { dataMachines } from '../cluster/machines.ts';
import type { ClusterSpec } from '../scenario.ts';
import { clusterCode } from '../schema/cluster-code.ts';
import { OpeningTraffic } from './opening-traffic.ts';

const WARMING_REQUESTS = { perKey: 10, most: 300_000 };
const TRIED_KEYS = 20;
const PICKS_PER_KEY = 8;

/**
 * Estimates which gets the data nodes' caches serve, without running a cluster. It models all caches as one warm,
 * evenly used cache. Real caches do somewhat worse, since nodes get unequal shares and scrubbing evicts blocks.
 */
export class ExpectedHits {
  readonly #lru: Lru;
  /** How many copies of an object's bytes are cached after a read; `#writtenCopies` is the same after a write. */
  readonly #readCopies: number;
  readonly #writtenCopies: number;

  constructor(cluster: ClusterSpec, plan: TrafficPlan) {
    const { overhead, striped } = clusterCode(cluster);
    this.#lru = new Lru(dataMachines(cluster).reduce((sum, { disk }) => sum + (disk.cacheBytes ?? 0), 0));
    this.#readCopies = striped || mayHaveKeyAffinity(cluster) ? 1 : overhead;
    this.#writtenCopies = overhead;
    const kernel = new Kernel('expected hits');
    const traffic = new OpeningTraffic(plan, (purpose) => kernel.stream(purpose));
    const most = Math.min(WARMING_REQUESTS.most, WARMING_REQUESTS.perKey * plan.keyCount);
    for (let i = 0; i < most && this.#lru.evictedBytes === 0; i++) {
      const request = traffic.next();
      if (request !== undefined) this.serves(request);
    }
  }

  /** Applies the next request to the cache, and returns whether it is a get that needs no disk. */
  serves({ op, key, sizeBytes, detail }: TrafficRequest): boolean {
    if (op === 'put') {
      this.#lru.add(undefined, sizeBytes * (this.#writtenCopies - this.#readCopies));
      this.#lru.supersede(key, sizeBytes * this.#readCopies);
    }
    if (op !== 'get') return false;
    const { startBytes = 0, lengthBytes = sizeBytes } = detail?.range ?? {};
    const part = lengthBytes < sizeBytes ? `${key}\n${Math.floor(startBytes / lengthBytes)}` : key;
    if (this.#lru.use(key) || this.#lru.use(part)) return true;
    this.#lru.add(part, lengthBytes * this.#readCopies);
    // A cache that has never been full counts as a hit: when warm, it would hold the object from an earlier read.
    return this.#lru.evictedBytes === 0;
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
