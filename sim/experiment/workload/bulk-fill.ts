import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import { blockName, crc32c, partitionOf } from '../../algorithms/hashes/hash.ts';
import type { Exchange, Message, NodeId } from '../../host.ts';
import type { StoreClient } from '../../store/client/client.ts';
import { checkBody, checkKey } from '../../store/client/validate.ts';
import type { LoadHandler } from '../../store/datanode/bulk-load.ts';
import { part } from '../../store/messages/byte-range.ts';
import type { MetadataRequest } from '../../store/messages/metadata.ts';
import type { BlockRef, Condition } from '../../store/model.ts';
import type { StoredObject } from '../../traffic/request.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { modelBody } from './body.ts';

const BATCH_OBJECTS = 1_024;
/** Per data node. A batch must be committed before its blocks are taken for orphans. */
const BATCH_BYTES = 2 * 1024 * 1024;
const UNCONDITIONAL: Condition = { kind: 'none' };

export interface LoadedObject extends StoredObject {
  readonly generation: number;
  readonly checksum: number;
}

/**
 * Fills the store without clients, gateways and network: the data nodes append the blocks to their logs, and the metadata leader
 * commits each object as it does a put.
 *
 * @param runUntil - Lets virtual time pass until the condition holds.
 * @returns The objects that are left to the clients. They retry, and report why an object cannot be stored.
 */
export function fillInBulk(
  cluster: Cluster,
  objects: Iterable<StoredObject>,
  runUntil: (condition: () => boolean) => void,
  onLoaded: (object: LoadedObject) => void,
): StoredObject[] {
  const { clients, world, dataNodes } = cluster;
  const left: StoredObject[] = [];
  let count = 0;
  for (const batch of batchesOf(objects, BATCH_BYTES * dataNodes.size)) {
    const [leader, view] = [...cluster.metadataViews].find(([, { leads }]) => leads) ?? [];
    const service = leader === undefined ? undefined : world.node(leader).service;
    if (view === undefined || service === undefined || left.length > 0) {
      left.push(...batch);
      continue;
    }
    const pending = { count: 0 };
    const loads = batch.map((object) => {
      const client = clients[count++ % clients.length];
      if (client === undefined) throw new RangeError('bulk fill: no clients');
      return new ObjectLoad(object, -count, client, view.map, cluster, pending);
    });
    runUntil(() => pending.count === 0);
    for (const load of loads) service.onRequest(load.commit(), load);
    runUntil(() => pending.count === 0);
    for (const load of loads) {
      if (load.generation > 0) onLoaded(load);
      else left.push(load);
    }
  }
  return left;
}

function* batchesOf(objects: Iterable<StoredObject>, mostBytes: number): Generator<StoredObject[], void> {
  let batch: StoredObject[] = [];
  let bytes = 0;
  for (const object of objects) {
    batch.push(object);
    bytes += object.sizeBytes;
    if (batch.length < BATCH_OBJECTS && bytes < mostBytes) continue;
    yield batch;
    batch = [];
    bytes = 0;
  }
  yield batch;
}

/** One object on its way into the store. */
class ObjectLoad implements LoadedObject, LoadHandler, Exchange {
  readonly key: string;
  readonly sizeBytes: number;
  readonly checksum: number;
  /** 0 until it is committed. */
  generation = 0;
  readonly from: NodeId;
  readonly deadlineMs = Number.POSITIVE_INFINITY;
  readonly aborted = false;
  readonly #blocks: BlockRef[];
  readonly #acked: (readonly NodeId[])[];
  readonly #token: string;
  readonly #pending: { count: number };

  constructor(
    { key, sizeBytes }: StoredObject,
    stamp: number,
    client: StoreClient,
    { partitions }: ClusterMap,
    { dataNodes }: Cluster,
    pending: { count: number },
  ) {
    const body = modelBody(sizeBytes, stamp);
    checkKey(key);
    checkBody(body);
    this.key = key;
    this.sizeBytes = body.sizeBytes;
    this.checksum = crc32c(body.bytes);
    this.from = client.host.id;
    this.#pending = pending;
    const { blockBytes } = client.config;
    const count = Math.ceil(sizeBytes / blockBytes);
    this.#blocks = new Array(count);
    this.#acked = new Array(count);
    for (let i = 0; i < count; i++) {
      const piece = count === 1 ? body : part(body, { startBytes: i * blockBytes, lengthBytes: blockBytes });
      const partition = partitionOf(blockName(key, i), partitions.length);
      const block = { id: client.nextId(), partition, sizeBytes: piece.sizeBytes, checksum: crc32c(piece.bytes) };
      const { replicas = [], joining = [], readers = [] } = partitions[partition] ?? {};
      const targets = joining.length + readers.length === 0 ? replicas : [...replicas, ...joining, ...readers];
      this.#blocks[i] = block;
      this.#acked[i] = targets;
      pending.count += targets.length;
      for (const node of targets) dataNodes.get(node)?.load(block, piece.bytes, this);
    }
    this.#token = client.nextId();
  }

  onLoaded(): void {
    this.#pending.count -= 1;
  }

  /** Metadata refuses the commit if fewer than the write quorum are left. */
  onRefused(node: NodeId, id: string): void {
    this.#pending.count -= 1;
    const position = this.#blocks.findIndex((block) => block.id === id);
    this.#acked[position] = this.#acked[position]?.filter((other) => other !== node) ?? [];
  }

  commit(): MetadataRequest {
    this.#pending.count += 1;
    return {
      kind: 'object.commit',
      key: this.key,
      sizeBytes: this.sizeBytes,
      blocks: this.#blocks,
      acked: this.#acked,
      condition: UNCONDITIONAL,
      token: this.#token,
      attributes: undefined,
      replaces: undefined,
      controlBytes: 0,
    };
  }

  reply(answer: Message): void {
    this.#pending.count -= 1;
    if (answer.kind === 'object.committed' && 'generation' in answer) this.generation = Number(answer.generation);
  }

  onAbort(): void {}
}
