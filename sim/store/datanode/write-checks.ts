import { crc32c } from '../../algorithms/hashes/hash.ts';
import type { Body } from '../../host.ts';
import type { DataReply } from '../messages/block.ts';
import type { BlockRef } from '../model.ts';
import type { BlockService } from './block-service.ts';
import type { BlockEntry } from './disk/block-index.ts';

/** Compares what has arrived with its checksum, before any I/O: what is wrong, or undefined. */
export function damage(block: BlockRef, body: Body): string | undefined {
  const checksum = crc32c(body.bytes);
  if (checksum === block.checksum) return undefined;
  return `block.checksum: found ${block.checksum}, accepted is the CRC32C of the body that arrived, ${checksum}`;
}

/** The detail of a conflict: the id is here with other content than `block`'s. */
export function conflict(existing: BlockEntry, block: BlockRef): string {
  return `block.id: found ${block.id} with checksum ${block.checksum} and ${block.sizeBytes} bytes, accepted is the content that is here, checksum ${existing.checksum} and ${existing.sizeBytes} bytes`;
}

/** Checks that a writer may write here now: the node's lease, then the writer's map. The refusal, or undefined. */
export function fencedOff(service: BlockService, partition: number, epoch: number): DataReply | undefined {
  const { lease, fence, log } = service;
  if (!lease.isHeld) return service.refusal('fenced', 'the lease has run out');
  if (!fence.admit(log.index.partition(partition), epoch)) {
    const oldest = fence.oldest(log.index.partition(partition));
    return service.refusal(
      'stale-epoch',
      `epoch: found ${epoch}, accepted for partition ${partition} is ${oldest} or newer`,
    );
  }
  return undefined;
}

/**
 * A write that is durable is not acknowledged if it took so long that the lease ran out meanwhile, or that the partition was
 * dropped here as of a newer map. The refusal, or undefined.
 */
export function lapse(service: BlockService, { id, partition }: BlockEntry, epoch: number): DataReply | undefined {
  const { lease, fence, log } = service;
  if (!lease.isHeld) return service.refusal('fenced', 'the lease has run out meanwhile');
  if (log.index.get(partition, id) !== undefined || fence.oldest(log.index.partition(partition)) <= epoch)
    return undefined;
  return service.refusal(
    'stale-epoch',
    `epoch: found ${epoch}, under a newer one partition ${partition} was dropped here`,
  );
}

/** Reports a durable write that was routed by the map of `writerEpoch`. */
export function accepted(service: BlockService, entry: BlockEntry, writerEpoch: number): void {
  const { id, partition, generation, checksum } = entry;
  const nodeEpoch = service.fence.known;
  service.events.emit({ kind: 'block-accepted', id, partition, generation, checksum, writerEpoch, nodeEpoch });
}

/** Whether the stored content is that of `block`, judged by size and checksum. */
export function hasBlock(entry: BlockEntry, block: BlockRef): boolean {
  return entry.checksum === block.checksum && entry.sizeBytes === block.sizeBytes;
}

/** Whether the stored content is that of `block`, in its real length too. */
export function hasContent(entry: BlockEntry, block: BlockRef, body: Body): boolean {
  return hasBlock(entry, block) && entry.lengthBytes === body.bytes.length;
}
