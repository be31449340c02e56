import { crc32c } from '../../algorithms/hashes/hash.ts';
import { ByteArena } from '../byte-arena.ts';

/**
 * The format of the metadata log and its snapshots on disk: frames, each with a checksummed header and a checksummed
 * payload.
 *
 * | offset | bytes | field |
 * | --- | --- | --- |
 * | 0 | 4 | length of the payload |
 * | 4 | 4 | CRC-32C of the payload |
 * | 8 | 8 | revision (float64) |
 * | 16 | 4 | CRC-32C of the 16 bytes above |
 *
 * The header has a checksum of its own because a damaged length would otherwise look like a torn tail, and everything
 * after it would be dropped silently.
 */
const headerBytes = 20;

const encoder = new TextEncoder();
const decoder = new TextDecoder();
const arena = new ByteArena();

export interface LogFrame {
  readonly revision: number;
  readonly text: string;
  /** CRC-32C of the text. */
  readonly checksum: number;
}

/** `torn`: the file ends inside the frame, as after a crash. */
export type FrameRead =
  | { readonly kind: 'frame'; readonly frame: LogFrame; readonly endBytes: number }
  | { readonly kind: 'end' }
  | { readonly kind: 'torn' }
  | { readonly kind: 'corrupt'; readonly why: string };

/** Appends frames to a reused buffer. */
export class FrameWriter {
  #bytes: Uint8Array;
  #view: DataView;
  #length = 0;

  /** The buffer grows beyond `expectedBytes` if it must. */
  constructor(expectedBytes = 4_096) {
    this.#bytes = new Uint8Array(expectedBytes);
    this.#view = new DataView(this.#bytes.buffer);
  }

  /** @returns the CRC-32C of the text. */
  add(revision: number, text: string): number {
    const header = this.#length;
    const start = header + headerBytes;
    this.#reserve(start + 3 * text.length);
    const { written } = encoder.encodeInto(text, this.#bytes.subarray(start));
    const checksum = crc32c(this.#bytes, 0, start, start + written);
    const view = this.#view;
    view.setUint32(header, written);
    view.setUint32(header + 4, checksum);
    view.setFloat64(header + 8, revision);
    view.setUint32(header + 16, crc32c(this.#bytes, 0, header, header + 16));
    this.#length = start + written;
    return checksum;
  }

  /** Everything written since the last call. */
  take(): Uint8Array {
    const bytes = arena.take(this.#length);
    bytes.set(this.#bytes.subarray(0, this.#length));
    this.#length = 0;
    return bytes;
  }

  #reserve(length: number): void {
    if (length <= this.#bytes.length) return;
    const before = this.#bytes;
    this.#bytes = new Uint8Array(2 * length);
    this.#bytes.set(before);
    this.#view = new DataView(this.#bytes.buffer);
  }
}

export function decodeFrame(bytes: Uint8Array, offset: number): FrameRead {
  const left = bytes.length - offset;
  if (left === 0) return { kind: 'end' };
  if (left < headerBytes) return { kind: 'torn' };
  const view = new DataView(bytes.buffer, bytes.byteOffset + offset, headerBytes);
  if (view.getUint32(16) !== crc32c(bytes.subarray(offset, offset + 16))) {
    return { kind: 'corrupt', why: `header at byte ${offset} fails its checksum` };
  }
  const length = view.getUint32(0);
  if (left < headerBytes + length) return { kind: 'torn' };
  const payload = bytes.subarray(offset + headerBytes, offset + headerBytes + length);
  if (view.getUint32(4) !== crc32c(payload)) {
    return { kind: 'corrupt', why: `entry at byte ${offset} fails its checksum` };
  }
  const frame = { revision: view.getFloat64(8), text: decoder.decode(payload), checksum: view.getUint32(4) };
  return { kind: 'frame', frame, endBytes: offset + headerBytes + length };
}

/** Encodes the texts of a snapshot, with an end marker that shows it is complete. */
export function snapshotFrames(revision: number, texts: readonly string[]): Uint8Array {
  const frames = new FrameWriter(2 * texts.reduce((sum, { length }) => sum + headerBytes + length, 0));
  for (const text of texts) frames.add(revision, text);
  frames.add(revision, `{"end":${texts.length}}`);
  return frames.take();
}

/** Undefined if the snapshot is incomplete or damaged. */
export function snapshotTexts(bytes: Uint8Array, revision: number): readonly string[] | undefined {
  const texts: string[] = [];
  for (let offset = 0; ;) {
    const read = decodeFrame(bytes, offset);
    if (read.kind === 'end') break;
    if (read.kind !== 'frame' || read.frame.revision !== revision) return undefined;
    texts.push(read.frame.text);
    offset = read.endBytes;
  }
  return texts.pop() === `{"end":${texts.length}}` ? texts : undefined;
}
