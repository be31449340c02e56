import { crc32c } from '../../../algorithms/hashes/hash.ts';
import type { DataReply, DataRequest } from '../../messages/block.ts';
import type { BlockRef } from '../../model.ts';

export interface TestBlock {
  readonly ref: BlockRef;
  readonly bytes: Uint8Array;
}

/** A block with content that follows from its name. */
export function testBlock(id: string, lengthBytes = 40, sizeBytes = lengthBytes, partition = 7): TestBlock {
  const bytes = new Uint8Array(lengthBytes);
  let state = crc32c(Buffer.from(id));
  for (let i = 0; i < lengthBytes; i++) {
    state = Math.imul(state, 1_664_525) + 1_013_904_223;
    bytes[i] = state >>> 24;
  }
  return { ref: { id, partition, sizeBytes, checksum: crc32c(bytes) }, bytes };
}

/** Is this answer the whole block, bit for bit? (Comparing long arrays element by element would be slow.) */
export function isBlock(reply: DataReply | undefined, { ref, bytes }: TestBlock): boolean {
  if (reply?.kind !== 'block.data') return false;
  const { body, checksum } = reply;
  return checksum === ref.checksum && body.sizeBytes === ref.sizeBytes && Buffer.compare(body.bytes, bytes) === 0;
}

export function deleteRequest({ ref }: TestBlock, epoch = 1): DataRequest {
  return { kind: 'block.delete', id: ref.id, partition: ref.partition, epoch };
}

export function addRequest({ ref, bytes }: TestBlock, epoch = 1): DataRequest {
  return { kind: 'block.add', key: `key of ${ref.id}`, block: ref, epoch, body: { sizeBytes: ref.sizeBytes, bytes } };
}

export function readRequest({ ref }: TestBlock): Extract<DataRequest, { kind: 'block.read' }> {
  return { kind: 'block.read', key: `key of ${ref.id}`, id: ref.id, partition: ref.partition };
}
