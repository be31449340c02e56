import type { CallHandler, Host, Message, NodeId, TimerHandler } from '../../../host.ts';
import { blockDigest } from '../../messages/block-digest.ts';
import type { MetadataReply, MetadataRequest } from '../../messages/metadata.ts';
import type { Heartbeat, NodeCommand, NodeInventory, PartitionTraffic, TransferReport } from '../../messages/node.ts';
import type { BlockAt, BlockRef } from '../../model.ts';

/** All answers in these tests come from the metadata node. */
export function isReply(message: Message): message is MetadataReply {
  return message.kind !== '';
}

const tagRegister = 1;
const tagBeat = 2;
const tagInventory = 3;

/** Registers, beats, and carries out commands at once; its disk is a set of ids that outlives its process. */
export class FakeDataNode implements CallHandler, TimerHandler {
  readonly id: NodeId;
  readonly zone: string;
  readonly weight: number;
  readonly capacityBytes: number;
  readonly blocks = new Set<string>();
  diskId = 'disk-1';
  /** That it was let into first. */
  cluster = '';
  usedBytes = 0;
  readonly received: NodeCommand[] = [];
  readonly refusals: string[] = [];
  /** Blocks that it will report as corrupt. */
  corrupt: BlockAt[] = [];
  /** Blocks that it will report as unreadable. */
  unreadable: BlockAt[] = [];
  /** The health that it reports for its disk and its peers. */
  diskFailing = false;
  unreachable: readonly NodeId[] = [];
  traffic: readonly PartitionTraffic[] = [];
  /** Hears of transfers and does nothing. */
  lazy = false;
  #registered = false;
  #host: Host | undefined;
  #done = new Set<number>();
  #reports = new Map<number, TransferReport>();
  #sent: Heartbeat | undefined;
  /** When each block was first seen here. */
  readonly #sinceMs = new Map<string, number>();
  /** An inventory that is to be sent, and the command for it. */
  #inventory: NodeInventory | undefined;
  readonly #has: (from: NodeId, block: string) => boolean;
  readonly #refs: ReadonlyMap<string, BlockRef>;

  constructor(
    id: NodeId,
    zone: string,
    weight: number,
    capacityBytes: number,
    has: (from: NodeId, block: string) => boolean,
    refs: ReadonlyMap<string, BlockRef>,
  ) {
    this.#refs = refs;
    this.id = id;
    this.zone = zone;
    this.weight = weight;
    this.capacityBytes = capacityBytes;
    this.#has = has;
  }

  boot(host: Host): void {
    this.#host = host;
    this.#registered = false;
    this.#done = new Set();
    this.#reports = new Map();
    this.onTimer();
  }

  onTimer(): void {
    const host = this.#host;
    if (host === undefined) return;
    host.timers.after(1_000, this, 0);
    const { id, diskId, zone, weight, capacityBytes } = this;
    if (!this.#registered) {
      const node = { id, diskId, incarnation: host.incarnation, zone, rack: '1', host: id, weight, capacityBytes };
      const register: MetadataRequest = { kind: 'node.register', node, cluster: this.cluster };
      host.network.call('metadata-1', register, 900, this, tagRegister);
      return;
    }
    for (const block of this.blocks) if (!this.#sinceMs.has(block)) this.#sinceMs.set(block, host.clock.nowMs());
    this.#sent = {
      kind: 'node.heartbeat',
      id,
      incarnation: host.incarnation,
      epoch: 0,
      usedBytes: this.usedBytes,
      capacityBytes,
      inFlight: 0,
      diskErrors: 0,
      diskFailing: this.diskFailing,
      readOnly: false,
      quarantined: 0,
      unreachable: this.unreachable,
      corrupt: this.corrupt,
      unreadable: this.unreadable,
      transfers: [...this.#reports.values()],
      doneCommands: [...this.#done],
      digests: this.#digests(),
      traffic: this.traffic,
      controlBytes: 0,
    };
    host.network.call('metadata-1', this.#sent, 900, this, tagBeat);
  }

  onReply(_tag: number, response: Message): void {
    if (!isReply(response)) return;
    const reply = response;
    if (reply.kind === 'node.registered') {
      this.#registered = true;
      this.cluster = reply.cluster;
    } else if (reply.kind === 'node.unknown') this.#registered = false;
    else if (reply.kind === 'inventory.noted') this.#done.add(this.#inventory?.commandId ?? 0);
    else if (reply.kind === 'metadata.bad-request') this.refusals.push(reply.detail);
    else if (reply.kind === 'node.beat') this.#onBeat(reply.commands);
  }

  onCallFailed(): void {}

  #onBeat(commands: readonly NodeCommand[]): void {
    this.corrupt = [];
    this.unreadable = [];
    for (const id of this.#sent?.doneCommands ?? []) this.#done.delete(id);
    for (const { transferId } of this.#sent?.transfers ?? []) this.#reports.delete(transferId);
    for (const command of commands) {
      this.received.push(command);
      if (command.kind === 'inventory') {
        this.#report(command.commandId, command.partition);
        continue;
      }
      this.#done.add(command.commandId);
      if (command.kind === 'drop-partition') {
        for (const id of this.blocks) if (this.#refs.get(id)?.partition === command.partition) this.blocks.delete(id);
      }
      if (command.kind === 'delete-blocks') for (const { id } of command.blocks) this.blocks.delete(id);
      if (command.kind === 'transfer' && !this.lazy) this.#copy(command);
    }
  }

  /** By partition, of the blocks that are known by more than their id. */
  #digests(): Heartbeat['digests'] {
    const digests = new Map<number, readonly [number, number]>();
    for (const id of this.blocks) {
      const block = this.#refs.get(id);
      if (block === undefined) continue;
      const [digest, count] = digests.get(block.partition) ?? [0, 0];
      digests.set(block.partition, [(digest ^ blockDigest(id, block.checksum)) >>> 0, count + 1]);
    }
    return [...digests].map(([partition, [digest, count]]) => [partition, digest, count]);
  }

  #report(commandId: number, partition: number): void {
    const host = this.#host;
    if (host === undefined) return;
    const blocks = [...this.blocks].flatMap((id) => {
      const block = this.#refs.get(id);
      if (block?.partition !== partition) return [];
      const ageMs = host.clock.nowMs() - (this.#sinceMs.get(id) ?? host.clock.nowMs());
      return [{ id, sizeBytes: block.sizeBytes, checksum: block.checksum, ageMs }];
    });
    const { incarnation } = host;
    this.#inventory = {
      kind: 'node.inventory',
      id: this.id,
      incarnation,
      commandId,
      partition,
      blocks,
      controlBytes: 0,
    };
    host.network.call('metadata-1', this.#inventory, 900, this, tagInventory);
  }

  #copy({ transferId, partition, blocks, sources }: Extract<NodeCommand, { kind: 'transfer' }>): void {
    const verified: string[] = [];
    let copiedBytes = 0;
    for (const block of blocks) {
      const here = this.blocks.has(block.id);
      if (!here && !sources.some((source) => this.#has(source, block.id))) continue;
      if (!here) copiedBytes += block.sizeBytes;
      this.blocks.add(block.id);
      verified.push(block.id);
    }
    const state = verified.length === blocks.length ? 'done' : 'failed';
    this.#reports.set(transferId, {
      transferId,
      partition,
      state,
      verified,
      copiedBlocks: verified.length,
      copiedBytes,
      detail: state,
    });
  }
}
