import { type Code, shardBytes } from '../../algorithms/codes/code.ts';
import { interpolate, type Shard } from '../../algorithms/codes/reed-solomon.ts';
import { crc32c } from '../../algorithms/hashes/hash.ts';
import type { Body } from '../../host.ts';
import type { ByteRange } from '../messages/block.ts';
import { sliceOf } from '../messages/byte-range.ts';
import type { BlockRef, Stripe } from '../model.ts';
import type { Steps } from './stepwise.ts';

/**
 * A block as shards. Data shard i is the i-th of k equal ranges of the declared size, with the real bytes that stand
 * for that range, padded with zeros.
 */

/** The real bytes of verified shards, by position. */
export type Shards = ReadonlyMap<number, Uint8Array>;

export interface Encoded {
  readonly stripe: Stripe;
  readonly shards: readonly Body[];
}

/** The number of bytes of each shard that are coded or checksummed before the computation yields. */
const STEP_BYTES = 64 * 1024;
const EMPTY = { start: 0, end: 0 };

export function* encode({ dataShards, width }: Code, { sizeBytes, bytes }: Body): Steps<Encoded> {
  const layout = { dataShards, lengthBytes: bytes.length };
  const pieces = Array.from({ length: dataShards }, (_, position) => pieceAt(position, sizeBytes, layout));
  const length = Math.max(...pieces.map(({ start, end }) => end - start));
  const data = new Map(pieces.map(({ start, end }, at) => [at, padded(bytes.subarray(start, end), length)]));
  const positions = Array.from({ length: width }, (_, position) => position);
  const all = yield* restore(layout, data, positions);
  const checksums: number[] = [];
  for (const shard of all) checksums.push(yield* checksumOf(shard));
  const shards = all.map((shard) => ({ sizeBytes: shardBytes(layout, sizeBytes), bytes: shard }));
  return { stripe: { ...layout, checksums }, shards };
}

/** The positions of the data shards that hold a range. It must begin within the block. */
export function positionsIn({ sizeBytes }: BlockRef, stripe: Stripe, range: ByteRange): number[] {
  const each = shardBytes(stripe, sizeBytes);
  const first = Math.floor(range.startBytes / each);
  const end = Math.ceil(Math.min(sizeBytes, range.startBytes + range.lengthBytes) / each);
  return Array.from({ length: end - first }, (_, i) => first + i);
}

/** A range of a block, from the shards at {@link positionsIn}, or from any k. */
export function* decode(block: BlockRef, stripe: Stripe, shards: Shards, range: ByteRange): Steps<Body> {
  const slice = sliceOf(range, block.sizeBytes, stripe.lengthBytes);
  if (slice === undefined) throw new RangeError(`range.startBytes: beyond the block's ${block.sizeBytes} bytes`);
  const positions = positionsIn(block, stripe, range);
  const data = yield* restore(stripe, shards, positions);
  const bytes = new Uint8Array(slice.end - slice.start);
  for (const [i, position] of positions.entries()) {
    const piece = pieceAt(position, block.sizeBytes, stripe);
    const start = Math.max(piece.start, slice.start);
    const end = Math.min(piece.end, slice.end);
    bytes.set(data[i]?.subarray(start - piece.start, end - piece.start) ?? [], start - slice.start);
  }
  return { sizeBytes: slice.sizeBytes, bytes };
}

/** The shards at these positions. Those that are not given are computed from k that are. */
export function* restore(
  { dataShards }: Pick<Stripe, 'dataShards'>,
  shards: Shards,
  positions: readonly number[],
): Steps<Uint8Array[]> {
  const known = [...shards].slice(0, dataShards).map(([position, bytes]): Shard => ({ position, bytes }));
  const length = known[0]?.bytes.length ?? 0;
  const all = positions.map((position) => ({ position, bytes: shards.get(position) ?? new Uint8Array(length) }));
  const missing = all.filter(({ position }) => !shards.has(position));
  if (missing.length > 0 && known.length < dataShards)
    throw new RangeError(`shards: found ${known.length}, accepted: at least ${dataShards}`);
  for (let start = 0; start < length && missing.length > 0; start += STEP_BYTES) {
    const end = Math.min(length, start + STEP_BYTES);
    interpolate(known, missing, start, end);
    yield (end - start) * dataShards;
  }
  return all.map(({ bytes }) => bytes);
}

export function* checksumOf(bytes: Uint8Array): Steps<number> {
  let checksum = 0;
  for (let start = 0; start < bytes.length; start += STEP_BYTES) {
    const end = Math.min(bytes.length, start + STEP_BYTES);
    checksum = crc32c(bytes, checksum, start, end);
    yield end - start;
  }
  return checksum;
}

/** The offsets of a data shard's real bytes in those of its block. */
function pieceAt(position: number, sizeBytes: number, layout: Omit<Stripe, 'checksums'>): typeof EMPTY {
  const each = shardBytes(layout, sizeBytes);
  return sliceOf({ startBytes: position * each, lengthBytes: each }, sizeBytes, layout.lengthBytes) ?? EMPTY;
}

function padded(bytes: Uint8Array, length: number): Uint8Array {
  if (bytes.length === length) return bytes;
  const longer = new Uint8Array(length);
  longer.set(bytes);
  return longer;
}
