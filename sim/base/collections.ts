import { quickselect } from 'simple-statistics';

/** Returns the last item. It avoids `items.at(-1)`, which makes a slow call into V8's runtime on worker threads. */
export function lastOf<T>(items: readonly T[]): T | undefined {
  return items.length === 0 ? undefined : items[items.length - 1];
}

/**
 * Returns an item that must exist. Falling back to a default would turn a wrong index into a plausible figure.
 *
 * @throws RangeError if there is no such item.
 */
export function itemAt<T>(items: ArrayLike<T>, position: number): T {
  const item = items[position];
  if (item === undefined) throw new RangeError(`position: found ${position}, accepted: 0 to ${items.length - 1}`);
  return item;
}

export function sumOf<T>(items: readonly T[], amountOf: (item: T) => number): number {
  return items.reduce((total, item) => total + amountOf(item), 0);
}

export function addTo<Key>(sums: Map<Key, number>, key: Key, more: number): void {
  sums.set(key, (sums.get(key) ?? 0) + more);
}

export function recordOf<Key extends string, T>(keys: readonly Key[], make: (key: Key) => T): Record<Key, T> {
  return Object.fromEntries(keys.map((key) => [key, make(key)])) as Record<Key, T>;
}

export function mapValues<T, R>(record: Readonly<Record<string, T>>, make: (value: T, key: string) => R) {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, make(value, key)]));
}

/** A value of unknown type, ready to have its properties read. A primitive has none. */
export function propertiesOf(value: unknown): Readonly<Record<PropertyKey, unknown>> {
  const hasProperties = (typeof value === 'object' && value !== null) || typeof value === 'function';
  return hasProperties ? (value as Record<PropertyKey, unknown>) : {};
}

/** The mean of the values that are present; null if none is. */
export function meanOf(values: readonly (number | null)[]): number | null {
  let sum = 0;
  let count = 0;
  for (const value of values) {
    if (value === null) continue;
    sum += value;
    count++;
  }
  return count === 0 ? null : sum / count;
}

/** The fractional parts of the golden ratio's multiples spread evenly over [0, 1), and match no period in the input. */
const GOLDEN_RATIO = 0.6180339887498949;

/**
 * A uniform sample of a stream of any length. It keeps every item at first, and halves its rate whenever it is full.
 */
export class StreamSample<T> {
  items: T[] = [];
  /** The fraction of the stream's items that the sample holds. */
  share = 1;
  readonly #limit: number;
  #lots: number[] = [];
  #lot = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Whether to add the stream's next item. Callers ask first, so that they need not build items that are skipped. */
  takesNext(): boolean {
    this.#lot += this.#lot < 1 - GOLDEN_RATIO ? GOLDEN_RATIO : GOLDEN_RATIO - 1;
    return this.#lot < this.share;
  }

  add(item: T): void {
    this.items.push(item);
    this.#lots.push(this.#lot);
    if (this.items.length <= this.#limit) return;
    this.share /= 2;
    this.items = this.items.filter((_, i) => (this.#lots[i] ?? 1) < this.share);
    this.#lots = this.#lots.filter((lot) => lot < this.share);
  }
}

/**
 * The median, or the lower of the two middle values, so that a high outlier among two values does not count as typical.
 */
export function lowerMedian(values: Iterable<number>): number | undefined {
  const copy = [...values];
  if (copy.length === 0) return undefined;
  const middle = (copy.length - 1) >> 1;
  quickselect(copy, middle);
  return copy[middle];
}
