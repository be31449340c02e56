import { mapValues, propertiesOf } from '../../base/collections.ts';

type Numbers =
  Float64Array<ArrayBuffer> | Float32Array<ArrayBuffer> | Int32Array<ArrayBuffer> | Uint8Array<ArrayBuffer>;

/** Constructor of a typed array: over a buffer, or of a length. */
interface Kind<Values extends Numbers> {
  readonly BYTES_PER_ELEMENT: number;
  new (from: ArrayBuffer | number): Values;
}

const STEP_BYTES = 1 << 20;

/** A growing column of numbers. Unset rows are -1. */
export class Column<Values extends Numbers> {
  readonly #kind: Kind<Values>;
  readonly #buffer = growingBuffer();
  /** A view that grows with the buffer. */
  readonly #values: Values;
  #capacity = 0;
  #length = 0;

  constructor(kind: Kind<Values>) {
    this.#kind = kind;
    this.#values = new kind(this.#buffer);
  }

  get length(): number {
    return this.#length;
  }

  push(value: number): void {
    if (this.#length === this.#capacity) {
      this.#buffer.resize(this.#buffer.byteLength + STEP_BYTES);
      this.#capacity = this.#buffer.byteLength / this.#kind.BYTES_PER_ELEMENT;
    }
    this.#values[this.#length++] = value;
  }

  get(row: number): number {
    return row < this.#length ? (this.#values[row] ?? -1) : -1;
  }

  set(row: number, value: number): void {
    while (this.#length <= row) this.push(-1);
    this.#values[row] = value;
  }

  /** A view of the numbers, valid until the next one is added. */
  get values(): Values {
    return this.#values.subarray(0, this.#length) as Values;
  }

  /** Copies the given rows, or the first `rows` rows if it is a number, to shared memory, and frees the column. */
  take(rows: Uint32Array | number): Values {
    const values = sharedArray(this.#kind, typeof rows === 'number' ? rows : rows.length);
    for (let i = 0; i < values.length; i++) values[i] = this.get(typeof rows === 'number' ? i : (rows[i] ?? 0));
    this.clear();
    return values;
  }

  /** Frees the memory at once. */
  clear(): void {
    this.#buffer.resize(0);
    this.#capacity = 0;
    this.#length = 0;
  }
}

/** An array that other threads receive without a copy. */
export function sharedArray<Values extends Numbers>(kind: Kind<Values>, length: number): Values {
  return new kind(new SharedArrayBuffer(length * kind.BYTES_PER_ELEMENT) as unknown as ArrayBuffer);
}

/** A copy of an object whose typed arrays, and those of its nested objects, are in memory that threads share. */
export function withSharedArrays<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  if (!ArrayBuffer.isView(value)) return mapValues(propertiesOf(value), withSharedArrays) as T;
  const numbers = value as ArrayBufferView as Numbers;
  const shared = sharedArray(value.constructor as Kind<Numbers>, numbers.length);
  shared.set(numbers);
  return shared as T;
}

/** Maximum size. The address space is reserved, not allocated. */
const MAX_BYTES = 4_294_967_296;

/** ES2024's resizable ArrayBuffer. Length-tracking arrays grow with it. */
interface GrowingBuffer extends ArrayBuffer {
  resize(bytes: number): void;
}

/**
 * Memory outside V8's heap that grows in place, since copying would need twice as much. `resize(0)` frees it at once.
 */
export function growingBuffer(bytes = 0): GrowingBuffer {
  const Resizable = ArrayBuffer as unknown as new (bytes: number, limits: { maxByteLength: number }) => GrowingBuffer;
  return new Resizable(bytes, { maxByteLength: MAX_BYTES });
}
