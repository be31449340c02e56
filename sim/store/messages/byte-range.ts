import type { Body } from '../../host.ts';
import type { ByteRange } from './block.ts';

/** The part of a body that answers a range. */
export interface BodySlice {
  /** Declared bytes of the slice: the range, cut at the end of the block as HTTP does. */
  readonly sizeBytes: number;
  /** Real bytes, as offsets: `start` included, `end` excluded. */
  readonly start: number;
  readonly end: number;
}

/**
 * Maps a range of the declared size to the real bytes, which may be fewer: in proportion, rounded down at both ends.
 * So ranges that tile the declared size tile the real bytes, no range has more real bytes than declared ones, and with
 * a full-length body it is the range itself. Undefined if the range begins at or beyond the end.
 */
export function sliceOf(range: ByteRange, sizeBytes: number, lengthBytes: number): BodySlice | undefined {
  const { startBytes } = range;
  if (startBytes >= sizeBytes) return undefined;
  const endBytes = Math.min(startBytes + range.lengthBytes, sizeBytes);
  return {
    sizeBytes: endBytes - startBytes,
    start: scaled(startBytes, sizeBytes, lengthBytes),
    end: scaled(endBytes, sizeBytes, lengthBytes),
  };
}

function scaled(at: number, sizeBytes: number, lengthBytes: number): number {
  if (at === sizeBytes) return lengthBytes;
  // Exact where nothing is scaled, whatever the size.
  return lengthBytes === sizeBytes ? at : Math.floor((at * lengthBytes) / sizeBytes);
}

/** A range of a body: of a scale model, the real bytes that stand for its declared ones. */
export function part(body: Body, range: ByteRange): Body {
  const slice = sliceOf(range, body.sizeBytes, body.bytes.length);
  if (slice === undefined) throw new RangeError(`range.startBytes: beyond the body's ${body.sizeBytes} bytes`);
  return { sizeBytes: slice.sizeBytes, bytes: body.bytes.subarray(slice.start, slice.end) };
}

/** Parts put together, in order. */
export function joined(parts: readonly (Body | undefined)[]): Body {
  const [first] = parts;
  if (parts.length === 1 && first !== undefined) return first;
  let sizeBytes = 0;
  let lengthBytes = 0;
  for (const each of parts) {
    sizeBytes += each?.sizeBytes ?? 0;
    lengthBytes += each?.bytes.length ?? 0;
  }
  const bytes = new Uint8Array(lengthBytes);
  let at = 0;
  for (const each of parts) {
    if (each === undefined) continue;
    bytes.set(each.bytes, at);
    at += each.bytes.length;
  }
  return { sizeBytes, bytes };
}

/** A copy of `base` with `patch` written over it from `startBytes` on. The patch may reach beyond the end. */
export function patched(base: Body, startBytes: number, patch: Body): Body {
  const endBytes = startBytes + patch.sizeBytes;
  return joined([
    startBytes > 0 ? part(base, { startBytes: 0, lengthBytes: startBytes }) : undefined,
    patch,
    endBytes < base.sizeBytes ? part(base, { startBytes: endBytes, lengthBytes: base.sizeBytes }) : undefined,
  ]);
}
