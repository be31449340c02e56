import { blockName } from '../../algorithms/hashes/hash.ts';
import type { NodeId, RandomStream } from '../../host.ts';
import type { Extent, ReadCache } from '../../simulator/disk/read-cache.ts';
import { Kernel } from '../../simulator/kernel/kernel.ts';
import type { SimulatedNode } from '../../simulator/node.ts';
import { meanOf } from '../../simulator/queueing/sampler.ts';
import { within } from '../../store/client/get.ts';
import { dataNodeConfigSchema } from '../../store/datanode/config.ts';
import type { DataNode } from '../../store/datanode/data-node.ts';
import type { ByteRange } from '../../store/messages/block.ts';
import type { MetadataView } from '../../store/metadata/view.ts';
import type { BlockRef } from '../../store/model.ts';
import { positionsIn } from '../../store/stripes/stripe.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import type { TrafficRequest } from '../../traffic/request.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { hasReadCache } from '../cluster/machines.ts';
import { workMsOn } from '../cluster/work.ts';
import type { ClusterSpec } from '../scenario.ts';
import { DryGateway, type NodeLoad } from './dry-gateway.ts';
import { OpeningTraffic } from './opening-traffic.ts';

/**
 * Warming stops after this many requests per replica of a key; replicas that are still unread then cause few misses.
 */
const REQUESTS_PER_REPLICA = 6;
/** The minimum number of warming requests, which balancers and queues need to settle however small the caches are. */
const MIN_REQUESTS = 4_000;
/** The longest modelled disk queue, since gateways give up on a disk with a longer one. */
const MAX_BACKLOG_MS = 1_000;

/** Limits the idle time before time 0. Scrubs with a longer period change the hit ratio too slowly to show in a run. */
const MAX_SCRUB_LEAD_MS = 120_000;

/**
 * The idle time before time 0 in which every node begins its first scrub. Otherwise the hit ratio would fall during the
 * run, as one scrub after another starts. Caches of size 0 get the same time, so that all variants meet the same
 * scrubs.
 */
export function scrubLeadMs({ data, settings }: ClusterSpec): number {
  if ([data, ...Object.values(data.overrides)].every(({ cacheBytes }) => cacheBytes === undefined)) return 0;
  const place = { metadata: ['-'], zone: '-', rack: '-', host: '-' };
  const config = dataNodeConfigSchema.safeParse({ ...settings.dataNode, ...place }).data;
  return config?.scrub === 'on' ? Math.min(MAX_SCRUB_LEAD_MS, config.scrubPassMs) : 0;
}

/**
 * Fills the data nodes' caches as the traffic of time 0 would have after a long time. This takes no virtual time, and
 * changes nothing but the caches.
 *
 * @param spec - The cluster with its unwrapped balancer, since a tap must not see these picks.
 */
export function warmCaches(cluster: Cluster, spec: ClusterSpec, plan: TrafficPlan, seed: number): void {
  const metadata = hasReadCache(spec) ? cluster.leader?.view : undefined;
  if (metadata === undefined) return;
  const run = new CacheWarmer(cluster, metadata, spec, plan, seed);
  // The first pass has no disk queues: a balancer that avoids slow, cold nodes might never let them get warm.
  run.play({ hasQueues: false });
  run.play({ hasQueues: true });
}

/** A simplified data node for warming caches: the real cache in front of one disk queue. */
class DryNode implements NodeLoad {
  inFlight = 0;
  serviceMs = 0;
  readonly cache: ReadCache | undefined;
  readonly zone: string;
  readonly #workMs: ReturnType<typeof workMsOn>;
  readonly #seekMs: number;
  readonly #scrubBytesPerMs: number;
  /** The blocks that the node's scrub reads, in a loop. */
  readonly #scrubbed: readonly Extent[];
  #scrubPosition = 0;
  #scrubbedBytes = 0;
  #freeAtMs = 0;

  constructor({ spec, disk }: SimulatedNode, process: DataNode) {
    this.#scrubBytesPerMs = disk.cache === undefined ? 0 : process.scrubBytesPerS / 1_000;
    const blocks = this.#scrubBytesPerMs > 0 ? [...process.inventory()] : [];
    this.#scrubbed = blocks.flatMap((block) => process.locate(block) ?? []);
    this.cache = disk.cache;
    this.zone = spec.zone;
    this.#workMs = workMsOn(spec);
    this.#seekMs = meanOf(spec.disk.seekMs);
  }

  /** Reads a block through the cache, and stores the read's latency in {@link serviceMs}. */
  read(extent: Extent, nowMs: number, hasQueue: boolean): void {
    this.#scrubUntil(nowMs);
    const isCached = this.cache?.serves(extent) ?? false;
    if (!isCached) this.cache?.admit(extent);
    const isInstant = isCached || !hasQueue;
    const workMs = this.#workMs('read', extent.chargedBytes, isInstant);
    this.serviceMs = isInstant ? workMs : this.#enqueue(workMs, nowMs) + Math.max(workMs, this.#seekMs);
  }

  /** @param extent - The location of the version that the write replaces, if there is one. */
  write(bytes: number, extent: Extent | undefined, nowMs: number, hasQueue: boolean): void {
    if (extent === undefined) this.cache?.lru.add(undefined, bytes);
    else this.cache?.supersede(extent);
    if (hasQueue) this.#enqueue(this.#workMs('write', bytes), nowMs);
  }

  #scrubUntil(nowMs: number): void {
    const dueBytes = this.#scrubBytesPerMs * nowMs;
    // The scrub advances by at most one pass between two reads, since a second pass would leave the same cache.
    for (let left = this.#scrubbed.length; left > 0 && this.#scrubbedBytes < dueBytes; left--) {
      const extent = this.#scrubbed[this.#scrubPosition++ % this.#scrubbed.length];
      if (extent === undefined) return;
      this.cache?.admit(extent);
      this.#scrubbedBytes += extent.chargedBytes;
    }
    this.#scrubbedBytes = Math.max(this.#scrubbedBytes, dueBytes);
  }

  /** Adds work to the disk's queue, and returns how long it has to wait. */
  #enqueue(workMs: number, nowMs: number): number {
    const waitMs = Math.min(MAX_BACKLOG_MS, Math.max(0, this.#freeAtMs - nowMs));
    this.#freeAtMs = nowMs + waitMs + workMs;
    return waitMs;
  }
}

/** Warms the real caches by playing requests against them on a separate clock, without the store's messages. */
class CacheWarmer {
  readonly #cluster: Cluster;
  readonly #metadata: MetadataView;
  readonly #spec: ClusterSpec;
  readonly #plan: TrafficPlan;
  readonly #kernel: Kernel;
  readonly #random: RandomStream;
  readonly #traffic: OpeningTraffic;
  readonly #nodes: ReadonlyMap<NodeId, DryNode>;
  readonly #gateways: readonly DryGateway[];
  /** The limit on reads in flight: closed-loop traffic has at most one per user. */
  readonly #maxOpen: number;
  #open = 0;
  #hasQueues = false;

  constructor(cluster: Cluster, metadata: MetadataView, spec: ClusterSpec, plan: TrafficPlan, seed: number) {
    const { world, dataNodes, gatewayIds } = cluster;
    const kernel = new Kernel(String(seed));
    const streams = (purpose: string) => kernel.stream(`before:${purpose}`);
    this.#cluster = cluster;
    this.#metadata = metadata;
    this.#spec = spec;
    this.#plan = plan;
    this.#kernel = kernel;
    this.#random = streams('arrivals');
    this.#traffic = new OpeningTraffic(plan, streams);
    this.#maxOpen = plan.loads(streams).reduce((sum, { closedLoop }) => sum + (closedLoop?.users ?? Infinity), 0);
    const running = [...dataNodes].filter(([id]) => world.node(id).state === 'up');
    this.#nodes = new Map(running.map(([id, process]) => [id, new DryNode(world.node(id), process)]));
    const zones = gatewayIds.map((id) => world.node(id).spec.zone);
    this.#gateways = gatewayIds.map((id, position) => {
      const seat = { zone: world.node(id).spec.zone, position, zones };
      const loadOf = (node: NodeId) => this.#nodes.get(node);
      return new DryGateway(kernel, { id, seat, balancer: spec.balancer, map: metadata.map, loadOf });
    });
  }

  /** Plays requests until each cache has replaced its whole content, or until more requests would change little. */
  play({ hasQueues }: { readonly hasQueues: boolean }): void {
    this.#hasQueues = hasQueues;
    const caches = [...this.#nodes.values()].flatMap(({ cache }) => cache?.lru ?? []);
    let waiting = caches.map((lru) => ({ lru, goalBytes: lru.evictedBytes + lru.capacityBytes }));
    const maxRequests = REQUESTS_PER_REPLICA * this.#plan.keyCount * this.#spec.replication;
    let played = 0;
    do {
      for (let i = 0; i < MIN_REQUESTS; i++) this.#playNext();
      played += MIN_REQUESTS;
      waiting = waiting.filter(({ lru, goalBytes }) => lru.evictedBytes < goalBytes);
    } while (waiting.length > 0 && played < maxRequests);
    // A trace is played to its end, so that the trial follows as in a loop. Stopping elsewhere could cache what the
    // trial is about to read.
    if (hasQueues && this.#plan.replay !== undefined) while (!this.#traffic.hasStartedOver) this.#playNext();
  }

  #playNext(): void {
    const request = this.#traffic.next();
    if (request === undefined || this.#traffic.hasStartedOver) return;
    const kernel = this.#kernel;
    kernel.run(kernel.nowMs + this.#random.exponential(1 / this.#traffic.requestsPerMs));
    if (this.#open >= this.#maxOpen) kernel.runUntil(() => this.#open < this.#maxOpen, Infinity);
    if (request.op === 'get') this.#get(request);
    else if (request.op === 'put') this.#put(request);
  }

  #get({ key, detail }: TrafficRequest): void {
    const version = this.#metadata.versionOf(key);
    if (version === undefined) return;
    const { blocks, ranges } = detail?.range ? within(version, detail.range) : { blocks: version.blocks, ranges: [] };
    for (const [i, block] of blocks.entries()) {
      if (block.stripe === undefined) this.#readReplica(key, block, ranges[i]);
      else {
        const range = ranges[i] ?? { startBytes: 0, lengthBytes: block.sizeBytes };
        const owners = this.#ownersOf(block.partition);
        for (const position of positionsIn(block, block.stripe, range)) this.#read(owners[position] ?? '', block);
      }
    }
  }

  #readReplica(key: string, block: BlockRef, range: ByteRange | undefined): void {
    const gateway = this.#gateways[this.#random.below(this.#gateways.length)];
    const picked = gateway?.pick(key, block.partition);
    const node = picked && this.#read(picked.backend.id, block, range);
    if (gateway === undefined || picked === undefined || node === undefined) return;
    const oneWayMs = meanOf(this.#spec.network.latency[node.zone === gateway.zone ? 'rack' : 'cross-zone']);
    this.#open++;
    gateway.wait(picked, node, 2 * oneWayMs + node.serviceMs, () => this.#open--);
  }

  /** Reads a block on a node and returns that node; undefined if the node is down or lacks the block. */
  #read(id: NodeId, block: BlockRef, range?: ByteRange): DryNode | undefined {
    const node = this.#nodes.get(id);
    const extent = this.#cluster.dataNodes.get(id)?.locate(block, range);
    if (extent === undefined) return undefined;
    node?.read(extent, this.#kernel.nowMs, this.#hasQueues);
    return node;
  }

  #put({ key, sizeBytes, detail }: TrafficRequest): void {
    const version = this.#metadata.versionOf(key);
    const { partitions, dataShards = 1 } = this.#metadata.map;
    const write = (partition: number, bytes: number, block?: BlockRef) => {
      for (const id of this.#ownersOf(partition)) {
        const extent = block && this.#cluster.dataNodes.get(id)?.locate(block);
        this.#nodes.get(id)?.write(bytes / dataShards, extent, this.#kernel.nowMs, this.#hasQueues);
      }
    };
    if (version === undefined) write(this.#cluster.keyLayout(blockName(key, 0), partitions.length), sizeBytes);
    else {
      const { blocks } = detail?.range ? within(version, detail.range) : version;
      for (const block of blocks) write(block.partition, block.sizeBytes, block);
    }
  }

  #ownersOf(partition: number): readonly NodeId[] {
    return this.#metadata.map.partitions[partition]?.replicas ?? [];
  }
}
