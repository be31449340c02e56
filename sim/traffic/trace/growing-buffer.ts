/** Maximum size. The address space is reserved, not allocated. */
const MOST_BYTES = 4_294_967_296;

/** ES2024's resizable ArrayBuffer. Length-tracking arrays grow with it. */
export interface GrowingBuffer extends ArrayBuffer {
  resize(bytes: number): void;
}

/** Memory outside V8's heap that grows in place, since copying would need twice as much. `resize(0)` frees it at once. */
export function growingBuffer(bytes = 0): GrowingBuffer {
  const Resizable = ArrayBuffer as unknown as new (bytes: number, limits: { maxByteLength: number }) => GrowingBuffer;
  return new Resizable(bytes, { maxByteLength: MOST_BYTES });
}
