import type { Body } from '../../host.ts';

/** How many real bytes a body has: enough that two bodies never agree by chance, and few enough to keep a run cheap. */
const MODEL_BYTES = 32;

/**
 * Builds a simulated object body that declares `sizeBytes`, but holds at most {@link MODEL_BYTES} real bytes, which are
 * derived from `stamp`.
 */
export function syntheticBody(sizeBytes: number, stamp: number): Body {
  const bytes = new Uint8Array(Math.min(MODEL_BYTES, sizeBytes));
  let state = (stamp ^ 0x9e3779b9) >>> 0 || 1;
  for (let i = 0; i < bytes.length; i++) {
    // xorshift32 (Marsaglia, 2003) is good enough, since the bytes only have to differ between bodies.
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    bytes[i] = state;
  }
  // Turns the size into a small integer. A size from a Float64Array is a boxed double, and the first such size makes V8
  // convert every stored block and recompile the store.
  const integer = sizeBytes | 0;
  return { sizeBytes: integer === sizeBytes ? integer : sizeBytes, bytes };
}
