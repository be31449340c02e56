import type { MetadataReply } from '../messages/metadata.ts';
import type { InventoryBlock } from '../messages/node.ts';
import type { MetadataChannel, MetadataHandler } from '../metadata/channel.ts';
import type { CommandExecutor } from './command-executor.ts';
import type { BlockLog } from './disk/log.ts';

const FIXED_BYTES = 32;
const BYTES_PER_BLOCK = 20;

/** Sends metadata the list of all intact blocks of one partition, when ordered to. */
export class InventoryReport implements MetadataHandler {
  readonly #log: BlockLog;
  readonly #channel: MetadataChannel;
  readonly #commandId: number;
  readonly #partition: number;
  readonly #executor: CommandExecutor;

  constructor(
    log: BlockLog,
    channel: MetadataChannel,
    commandId: number,
    partition: number,
    executor: CommandExecutor,
  ) {
    this.#log = log;
    this.#channel = channel;
    this.#commandId = commandId;
    this.#partition = partition;
    this.#executor = executor;
  }

  start(): void {
    const { host, config, index } = this.#log;
    const nowMs = host.clock.nowMs();
    const blocks: InventoryBlock[] = [];
    let controlBytes = FIXED_BYTES;
    for (const entry of index.partition(this.#partition).entries.values()) {
      const { id, sizeBytes, checksum, sinceMs, quarantined } = entry;
      // Only durable blocks are reported.
      if (quarantined || !this.#log.isDurable(entry)) continue;
      blocks.push({ id, sizeBytes, checksum, ageMs: nowMs - sinceMs });
      controlBytes += id.length + BYTES_PER_BLOCK;
    }
    this.#channel.ask(
      {
        kind: 'node.inventory',
        id: host.id,
        incarnation: host.incarnation,
        commandId: this.#commandId,
        partition: this.#partition,
        blocks,
        controlBytes,
      },
      nowMs + config.registerTimeoutMs,
      this,
      0,
    );
  }

  onMetadata(_tag: number, reply: MetadataReply): void {
    this.#executor.onInventoryEnded(this.#commandId, reply.kind === 'inventory.noted');
  }

  onMetadataFailed(): void {
    this.#executor.onInventoryEnded(this.#commandId, false);
  }
}
