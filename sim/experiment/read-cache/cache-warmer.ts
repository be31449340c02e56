import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import { blockName } from '../../algorithms/hashes/hash.ts';
import type { NodeId, RandomStream } from '../../host.ts';
import { Kernel } from '../../simulator/kernel/kernel.ts';
import type { SimulatedNode } from '../../simulator/node.ts';
import { meanOf } from '../../simulator/queueing/sampler.ts';
import { within } from '../../store/client/get.ts';
import type { ByteRange } from '../../store/messages/block.ts';
import type { MetadataView } from '../../store/metadata/view.ts';
import type { BlockRef } from '../../store/model.ts';
import { positionsIn } from '../../store/stripes/stripe.ts';
import type { Streams, TrafficRequest } from '../../traffic/request.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { redundancySchemeOf } from '../schema/cluster-code.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';
import { WarmUpGateway } from './warm-up-gateway.ts';
import { WarmUpNode } from './warm-up-node.ts';

/** The part of a request that falls on one block; `block` is absent if the store lacks the object. */
interface BlockAccess {
  readonly request: TrafficRequest;
  readonly partition: number;
  readonly block?: BlockRef;
  readonly range?: ByteRange | undefined;
}

/** Whether a node's process is running or paused, and so still has its cache. */
export function isNodeUpOrPaused({ state }: SimulatedNode): boolean {
  return state === 'up' || state === 'paused';
}

/** Warms the real caches by playing requests against them on a separate clock, without the store's messages. */
export class CacheWarmer {
  readonly kernel: Kernel;
  /** The warmer's random streams differ from the trial's, or the caches would know the trial's requests in advance. */
  readonly streams: Streams;
  readonly random: RandomStream;
  /** The data nodes that were running or paused when it was made. */
  readonly nodes: ReadonlyMap<NodeId, WarmUpNode>;
  readonly map: ClusterMap;
  hasQueues = true;
  openReads = 0;
  readonly #cluster: Cluster;
  readonly #metadata: MetadataView;
  readonly #spec: ClusterSpec;
  readonly #isStriped: boolean;
  readonly #gateways: readonly WarmUpGateway[];

  constructor(cluster: Cluster, metadata: MetadataView, spec: ClusterSpec, seed: number) {
    const { world, dataNodes, gatewayIds } = cluster;
    const kernel = new Kernel(String(seed));
    this.kernel = kernel;
    this.streams = (purpose) => kernel.stream(`before:${purpose}`);
    this.random = this.streams('arrivals');
    this.map = metadata.map;
    this.#cluster = cluster;
    this.#metadata = metadata;
    this.#spec = spec;
    this.#isStriped = redundancySchemeOf(spec).striped;
    const running = [...dataNodes].filter(([id]) => isNodeUpOrPaused(world.node(id)));
    this.nodes = new Map(running.map(([id, process]) => [id, new WarmUpNode(world.node(id), process)]));
    const zones = gatewayIds.map((id) => world.node(id).spec.zone);
    this.#gateways = gatewayIds.map((id, position) => {
      const seat = { zone: world.node(id).spec.zone, position, zones };
      const loadOf = (node: NodeId) => this.nodes.get(node);
      return new WarmUpGateway(kernel, { id, seat, balancer: spec.balancer, map: this.map, loadOf });
    });
  }

  /** Plays a request at the present time of {@link kernel}. */
  play(request: TrafficRequest): void {
    if (request.op === 'get') for (const access of this.#accessesOf(request)) this.#get(access);
    else if (request.op === 'put') for (const access of this.#accessesOf(request)) this.#put(access);
  }

  #accessesOf(request: TrafficRequest): BlockAccess[] {
    const { key, detail } = request;
    const version = this.#metadata.versionOf(key);
    if (version === undefined) {
      const partition = this.#cluster.keyLayout(blockName(key, 0), this.map.partitions.length);
      return [{ request, partition, range: detail?.range }];
    }
    const { blocks, ranges } = detail?.range ? within(version, detail.range) : { blocks: version.blocks, ranges: [] };
    return blocks.map((block, i) => ({ request, partition: block.partition, block, range: ranges[i] }));
  }

  #get(access: BlockAccess): void {
    const { block, partition, range } = access;
    if (!this.#isStriped) return this.#readReplica(access);
    const owners = this.#ownersOf(partition);
    const holders =
      block?.stripe === undefined
        ? owners.slice(0, this.map.dataShards)
        : positionsIn(block, block.stripe, range ?? { startBytes: 0, lengthBytes: block.sizeBytes }).flatMap(
            (position) => owners[position] ?? [],
          );
    for (const id of holders) this.#read(id, { ...access, range: undefined });
  }

  #readReplica(access: BlockAccess): void {
    const gateway = this.#gateways[this.random.below(this.#gateways.length)];
    const picked = gateway?.pick(access.request.key, access.partition);
    const node = picked && this.#read(picked.backend.id, access);
    if (gateway === undefined || picked === undefined || node === undefined) return;
    const oneWayMs = meanOf(this.#spec.network.latency[node.zone === gateway.zone ? 'rack' : 'cross-zone']);
    this.openReads++;
    gateway.wait(picked, node, 2 * oneWayMs + node.serviceMs, () => this.openReads--);
  }

  /** Reads a block on a node and returns that node; undefined if the node is down or lacks the block. */
  #read(id: NodeId, access: BlockAccess): WarmUpNode | undefined {
    const node = this.nodes.get(id);
    const place = this.#placeOn(id, access);
    if (place === undefined) return undefined;
    node?.read(place, this.kernel.nowMs, this.hasQueues);
    return node;
  }

  /** A put stores whole blocks, also where it changes only a range. */
  #put(access: BlockAccess): void {
    for (const id of this.#ownersOf(access.partition)) {
      const place = this.#placeOn(id, { ...access, range: undefined });
      if (place !== undefined) this.nodes.get(id)?.write(place, this.kernel.nowMs, this.hasQueues);
    }
  }

  #placeOn(id: NodeId, { request: { key, sizeBytes, detail }, block, range }: BlockAccess) {
    const requestBytes = detail?.range?.lengthBytes ?? sizeBytes;
    if (block !== undefined) {
      const extent = this.#cluster.dataNodes.get(id)?.locate(block, range);
      return extent && { ...extent, requestBytes };
    }
    const chargedBytes = Math.ceil((range?.lengthBytes ?? sizeBytes) / (this.map.dataShards ?? 1));
    return { key: `${key}\n${range?.startBytes ?? ''}`, chargedBytes, requestBytes };
  }

  #ownersOf(partition: number): readonly NodeId[] {
    return this.map.partitions[partition]?.replicas ?? [];
  }
}
