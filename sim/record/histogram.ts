import { itemAt } from '../base/collections.ts';

/** The non-empty buckets of a histogram with its parameters: plain data for records and messages. */
export interface SparseHistogram {
  readonly subBucketBits: number;
  readonly unitMs: number;
  /** Numbers of the buckets that are not empty, ascending. */
  readonly index: readonly number[];
  /** The number of values in each bucket of `index`. */
  readonly count: readonly number[];
}

export interface HistogramOptions {
  /**
   * Each power of two is cut into 2^subBucketBits buckets, so a quantile is at most 2^-(subBucketBits + 1) off,
   * relatively: 0.39 % for 7, the default. 1 to 12.
   */
  readonly subBucketBits?: number;
  /** Resolution in ms; 0.001 by default. */
  readonly unitMs?: number;
}

/** Values of 2^44 units (203 days in µs) and more share the last bucket. */
const RANGE_BITS = 44;
const INT32_LIMIT = 2147483648;
/** Values that don't fit 31 bits are scaled by 2^16 before the bit tricks; the index grows by as many octaves. */
const WIDE_BITS = 16;
/** A sentinel that is greater than every bucket index. */
const NO_BUCKET = 1 << 30;

/**
 * Counts durations in log-linear buckets: linear within each power of two, as HdrHistogram does (Gil Tene). The bucket
 * is found by counting leading zeros, so recording a value costs a few ns and allocates nothing. Memory is fixed (19 KB
 * by default). Count, minimum, maximum and mean are exact (to the unit); merging is exact and doesn't depend on its
 * order. A bucket holds up to 2^32 − 1 values.
 */
export class Histogram {
  readonly subBucketBits: number;
  readonly unitMs: number;
  readonly #perMs: number;
  readonly #linearBits: number;
  readonly #buckets: Uint32Array;
  #count = 0;
  /** The sum of all values in whole units, so it is exact below 2^53. */
  #sum = 0;
  #minMs = Number.POSITIVE_INFINITY;
  #maxMs = Number.NEGATIVE_INFINITY;
  /** Lowest non-empty bucket. */
  #lowest = NO_BUCKET;
  /** Highest non-empty bucket. Latencies fill only a few of the thousands of buckets, so loops skip the empty ends. */
  #highest = -1;

  constructor(options: HistogramOptions = {}) {
    const { subBucketBits = 7, unitMs = 0.001 } = options;
    if (!Number.isInteger(subBucketBits) || subBucketBits < 1 || subBucketBits > 12) {
      throw new RangeError(`histogram: subBucketBits is ${subBucketBits}; an integer from 1 to 12 is accepted`);
    }
    if (!(unitMs > 0 && unitMs < Number.POSITIVE_INFINITY)) {
      throw new RangeError(`histogram: unitMs is ${unitMs}; a positive number is accepted`);
    }
    this.subBucketBits = subBucketBits;
    this.unitMs = unitMs;
    this.#perMs = 1 / unitMs;
    this.#linearBits = 31 - subBucketBits;
    this.#buckets = new Uint32Array((RANGE_BITS - subBucketBits + 1) << subBucketBits);
  }

  get count(): number {
    return this.#count;
  }

  /** The exact minimum, not rounded to a bucket; null while the histogram is empty. */
  get minMs(): number | null {
    return this.#count === 0 ? null : this.#minMs;
  }

  /** The exact maximum, not rounded to a bucket; null while the histogram is empty. */
  get maxMs(): number | null {
    return this.#count === 0 ? null : this.#maxMs;
  }

  /** The mean is exact except that each value is rounded to the unit. It is null while the histogram is empty. */
  get meanMs(): number | null {
    return this.#count === 0 ? null : (this.#sum / this.#count) * this.unitMs;
  }

  /** Counts one duration. Throws a RangeError if it is negative or NaN. */
  record(valueMs: number): void {
    const scaled = valueMs * this.#perMs + 0.5;
    if (scaled < INT32_LIMIT && scaled >= 0.5) {
      const units = scaled | 0;
      const octave = Math.max(0, this.#linearBits - Math.clz32(units));
      const index = (octave << this.subBucketBits) + (units >>> octave);
      this.#buckets[index] = (this.#buckets[index] ?? 0) + 1;
      if (index < this.#lowest) this.#lowest = index;
      if (index > this.#highest) this.#highest = index;
      this.#sum += units;
    } else {
      this.#recordLarge(scaled, valueMs);
    }
    this.#count++;
    if (valueMs < this.#minMs) this.#minMs = valueMs;
    if (valueMs > this.#maxMs) this.#maxMs = valueMs;
  }

  #recordLarge(scaled: number, valueMs: number): void {
    if (!(scaled >= INT32_LIMIT && scaled < Number.POSITIVE_INFINITY))
      throw new RangeError(`histogram: recorded ${valueMs} ms; a finite duration, 0 or more, is accepted`);
    const index = Math.min(this.#bucketIndexOf(Math.floor(scaled)), this.#buckets.length - 1);
    this.#buckets[index] = (this.#buckets[index] ?? 0) + 1;
    this.#extendUsedRange(index, index);
    this.#sum += Math.floor(scaled);
  }

  /**
   * Returns a quantile (0 to 1) as the midpoint of its bucket, clamped to the exact minimum and maximum. Null while the
   * histogram is empty.
   */
  quantileMs(quantile: number): number | null {
    if (!(quantile >= 0 && quantile <= 1)) {
      throw new RangeError(`histogram: quantile is ${quantile}; 0 to 1 is accepted`);
    }
    if (this.#count === 0) return null;
    const rank = Math.max(1, Math.ceil(quantile * this.#count - 1e-9));
    if (rank >= this.#count) return this.#maxMs;
    let below = 0;
    for (let index = this.#lowest; index <= this.#highest; index++) {
      below += this.#buckets[index] ?? 0;
      if (below >= rank) return Math.min(this.#maxMs, Math.max(this.#minMs, this.#bucketMidpoint(index) * this.unitMs));
    }
    return this.#maxMs;
  }

  /** Adds all values of `other`, exactly. Throws where unit or precision differ. */
  merge(other: Histogram): void {
    if (other.subBucketBits !== this.subBucketBits || other.unitMs !== this.unitMs) {
      throw new RangeError(
        `histogram: cannot merge ${other.subBucketBits} bits of ${other.unitMs} ms into ${this.subBucketBits} bits of ${this.unitMs} ms`,
      );
    }
    for (let index = other.#lowest; index <= other.#highest; index++) {
      this.#buckets[index] = (this.#buckets[index] ?? 0) + (other.#buckets[index] ?? 0);
    }
    this.#extendUsedRange(other.#lowest, other.#highest);
    this.#count += other.#count;
    this.#sum += other.#sum;
    this.#minMs = Math.min(this.#minMs, other.#minMs);
    this.#maxMs = Math.max(this.#maxMs, other.#maxMs);
  }

  clear(): void {
    this.#buckets.fill(0, this.#lowest, this.#highest + 1);
    this.#lowest = NO_BUCKET;
    this.#highest = -1;
    this.#count = 0;
    this.#sum = 0;
    this.#minMs = Number.POSITIVE_INFINITY;
    this.#maxMs = Number.NEGATIVE_INFINITY;
  }

  toSparse(): SparseHistogram {
    const index: number[] = [];
    const count: number[] = [];
    for (let at = this.#lowest; at <= this.#highest; at++) {
      const values = this.#buckets[at] ?? 0;
      if (values === 0) continue;
      index.push(at);
      count.push(values);
    }
    return { subBucketBits: this.subBucketBits, unitMs: this.unitMs, index, count };
  }

  /**
   * Rebuilds a histogram from its sparse form. A sparse histogram lacks the exact mean, minimum and maximum; without
   * `exact` they come from the midpoints of its buckets. Throws a RangeError that names an invalid field.
   */
  static fromSparse(
    sparse: SparseHistogram,
    exact: { readonly meanMs?: number | null; readonly minMs?: number | null; readonly maxMs?: number | null } = {},
  ): Histogram {
    const histogram = new Histogram(sparse);
    histogram.addSparse(sparse);
    if (histogram.#count > 0) {
      histogram.#sum = Math.round(
        typeof exact.meanMs === 'number' ? (exact.meanMs * histogram.#count) / sparse.unitMs : histogram.#sum,
      );
      histogram.#minMs = exact.minMs ?? histogram.#minMs;
      histogram.#maxMs = exact.maxMs ?? histogram.#maxMs;
    }
    return histogram;
  }

  /** Adds a sparse histogram of the same unit and precision. Each value counts as the midpoint of its bucket. */
  addSparse(sparse: SparseHistogram): void {
    if (sparse.index.length !== sparse.count.length) {
      throw new RangeError(
        `histogram: ${sparse.index.length} in index, ${sparse.count.length} in count; as many are accepted`,
      );
    }
    for (const [i, index] of sparse.index.entries()) {
      const values = itemAt(sparse.count, i);
      if (!(Number.isInteger(index) && index >= 0 && index < this.#buckets.length)) {
        throw new RangeError(`histogram: index[${i}] is ${index}; 0 to ${this.#buckets.length - 1} is accepted`);
      }
      if (!(Number.isInteger(values) && values >= 0)) {
        throw new RangeError(`histogram: count[${i}] is ${values}; a whole number, 0 or more, is accepted`);
      }
      if (values === 0) continue;
      const middle = this.#bucketMidpoint(index);
      this.#buckets[index] = itemAt(this.#buckets, index) + values;
      this.#extendUsedRange(index, index);
      this.#count += values;
      this.#sum += middle * values;
      this.#minMs = Math.min(this.#minMs, middle * this.unitMs);
      this.#maxMs = Math.max(this.#maxMs, middle * this.unitMs);
    }
  }

  #extendUsedRange(lowest: number, highest: number): void {
    if (lowest < this.#lowest) this.#lowest = lowest;
    if (highest > this.#highest) this.#highest = highest;
  }

  /** The bucket index of a value in whole units, which may exceed 31 bits. */
  #bucketIndexOf(units: number): number {
    if (units >= INT32_LIMIT)
      return this.#bucketIndexOf(Math.floor(units / (1 << WIDE_BITS))) + (WIDE_BITS << this.subBucketBits);
    const octave = Math.max(0, this.#linearBits - Math.clz32(units));
    return (octave << this.subBucketBits) + (units >>> octave);
  }

  /** Middle of a bucket, in units. */
  #bucketMidpoint(index: number): number {
    const octave = Math.max(0, (index >>> this.subBucketBits) - 1);
    let width = 1;
    for (let i = 0; i < octave; i++) width *= 2;
    return (index - (octave << this.subBucketBits)) * width + (width - 1) / 2;
  }
}
