import { crc32 } from 'node:zlib';
import { z } from 'zod';
import type { Message } from '../../host.ts';

/**
 * What goes over a connection. On the wire: two unsigned 32-bit big-endian lengths, the CRC-32 of the header, a JSON
 * header of the first length, and the real bytes of the message's body of the second, whose checksum the store itself
 * keeps. TCP's own checksum misses what a card or a switch does to a packet (Stone and Partridge, SIGCOMM 2000).
 */
export type Frame =
  /** First on every connection: who calls. */
  | { readonly type: 'hello'; readonly from: string }
  | { readonly type: 'message'; readonly message: Message }
  | { readonly type: 'request'; readonly call: number; readonly timeoutMs: number; readonly message: Message }
  | { readonly type: 'reply'; readonly call: number; readonly message: Message }
  /** The caller gives up. */
  | { readonly type: 'abort'; readonly call: number };

const PREFIX_BYTES = 12;
const BLANK_PREFIX = ' '.repeat(PREFIX_BYTES);
/** A peer that announces more is broken, and is cut off. */
const MAX_HEADER_BYTES = 64 * 1024 * 1024;
const MAX_BODY_BYTES = 1024 * 1024 * 1024;

const call = z.number().int().positive();
/** The body's bytes travel behind the header; here is only its declared size. */
const message = z.object({
  kind: z.string(),
  body: z.strictObject({ sizeBytes: z.number().nonnegative() }).optional(),
  controlBytes: z.number().nonnegative().optional(),
});
const header = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('hello'), from: z.string() }),
  z.strictObject({ type: z.literal('message'), message }),
  z.strictObject({ type: z.literal('request'), call, timeoutMs: z.number().nonnegative(), message }),
  z.strictObject({ type: z.literal('reply'), call, message }),
  z.strictObject({ type: z.literal('abort'), call }),
]);

/** Writes a frame as the pieces to send, the body's bytes uncopied. */
export function encodeFrame(frame: Frame): Uint8Array[] {
  const body = 'message' in frame ? frame.message.body : undefined;
  const bare =
    'message' in frame && body !== undefined
      ? { ...frame, message: { ...frame.message, body: { sizeBytes: body.sizeBytes } } }
      : frame;
  const head = Buffer.from(BLANK_PREFIX + JSON.stringify(bare));
  head.writeUInt32BE(head.length - PREFIX_BYTES, 0);
  head.writeUInt32BE(body?.bytes.length ?? 0, 4);
  head.writeUInt32BE(crc32(head.subarray(PREFIX_BYTES)), 8);
  return body === undefined || body.bytes.length === 0 ? [head] : [head, body.bytes];
}

/** Puts frames together from the pieces in which a socket delivers them. */
export class FrameReader {
  /** Has the length of the frame that is arriving, or of its prefix while that is incomplete. */
  #partial: Buffer | undefined;
  #filledBytes = 0;

  /** The place of the bytes that the arriving frame lacks. A piece that is read into it needs no copy. */
  get gap(): Buffer | undefined {
    return this.#partial?.subarray(this.#filledBytes);
  }

  /**
   * Takes what has arrived and returns the frames that are now complete. Their bodies may be views of `piece`.
   *
   * @throws Error if that is not the protocol; the connection is then of no more use.
   */
  push(piece: Buffer): Frame[] {
    const frames: Frame[] = [];
    let at = 0;
    while (this.#partial !== undefined) {
      const partial = this.#partial;
      const taken = piece.buffer === partial.buffer ? piece.length : piece.copy(partial, this.#filledBytes, at);
      at += taken;
      this.#filledBytes += taken;
      if (this.#filledBytes < partial.length) return frames;
      this.#partial = undefined;
      this.#cut(partial, 0, frames);
    }
    this.#cut(piece, at, frames);
    return frames;
  }

  /** Adds the whole frames in `bytes` to `frames`, and keeps the rest. */
  #cut(bytes: Buffer, start: number, frames: Frame[]): void {
    for (let at = start; at < bytes.length;) {
      const length = bytes.length - at < PREFIX_BYTES ? PREFIX_BYTES : frameBytes(bytes, at);
      if (at + length <= bytes.length) frames.push(decode(bytes, at, at + length));
      else {
        this.#partial = Buffer.allocUnsafeSlow(length);
        this.#filledBytes = bytes.copy(this.#partial, 0, at);
      }
      at += length;
    }
  }
}

function frameBytes(bytes: Buffer, start: number): number {
  const headerBytes = bytes.readUInt32BE(start);
  const bodyBytes = bytes.readUInt32BE(start + 4);
  if (headerBytes > MAX_HEADER_BYTES || bodyBytes > MAX_BODY_BYTES)
    throw new Error(`frame of ${headerBytes} + ${bodyBytes} bytes exceeds the limit`);
  return PREFIX_BYTES + headerBytes + bodyBytes;
}

function decode(bytes: Buffer, start: number, end: number): Frame {
  const bodyStart = start + PREFIX_BYTES + bytes.readUInt32BE(start);
  if (crc32(bytes.subarray(start + PREFIX_BYTES, bodyStart)) !== bytes.readUInt32BE(start + 8))
    throw new Error('frame was damaged on the way: its checksum does not match');
  const frame: unknown = JSON.parse(bytes.toString('utf8', start + PREFIX_BYTES, bodyStart));
  // The schema only checks. Its result lacks the message's other fields, since copying them is slow.
  header.parse(frame);
  const body = (frame as { message?: { body?: { bytes: Uint8Array } } }).message?.body;
  if (body !== undefined) body.bytes = bodyIn(bytes, bodyStart, end);
  return frame as Frame;
}

/** A small body is copied, since a cache that kept a view would keep the whole buffer. */
function bodyIn({ buffer, byteOffset }: Buffer, start: number, end: number): Uint8Array {
  const view = new Uint8Array(buffer, byteOffset + start, end - start);
  return 2 * view.length > buffer.byteLength ? view : view.slice();
}
