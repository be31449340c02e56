import { quickselect } from 'simple-statistics';

/** `Map.groupBy`, which Node 20 lacks. */
export function groupBy<T, Key>(items: Iterable<T>, keyOf: (item: T) => Key): Map<Key, T[]> {
  const groups = new Map<Key, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

/** `items.at(-1)`, which calls into V8's runtime on trial threads. */
export function lastOf<T>(items: readonly T[]): T | undefined {
  return items.length === 0 ? undefined : items[items.length - 1];
}

/**
 * An item that must exist. A default in its place would turn a wrong index into a plausible figure.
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

export function recordOf<Key extends string, T>(keys: readonly Key[], make: (key: Key) => T): Record<Key, T> {
  return Object.fromEntries(keys.map((key) => [key, make(key)])) as Record<Key, T>;
}

export function mapValues<T, R>(record: Readonly<Record<string, T>>, make: (value: T, key: string) => R) {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, make(value, key)]));
}

/** The mean of the values that are present; null if none is. */
export function meanOf(values: readonly (number | null)[]): number | null {
  const present = values.filter((value) => value !== null);
  return present.length === 0 ? null : present.reduce((sum, value) => sum + value, 0) / present.length;
}

/** Its multiples fall evenly between 0 and 1, and keep step with no period of the input. */
const GOLDEN_RATIO = 0.6180339887498949;

/** An even sample of a stream of any length: all of it at first, and half as much each time the limit is reached. */
export class Sample<T> {
  items: T[] = [];
  /** Of the stream that it holds. */
  share = 1;
  readonly #limit: number;
  #lots: number[] = [];
  #lot = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Whether the stream's next item is to be added. Asked first, so that the others need not be made. */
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

/** The median, or the lower of the two middle values, so that one outlier among two does not set what is usual. */
export function lowerMedian(values: Iterable<number>): number | undefined {
  const copy = [...values];
  if (copy.length === 0) return undefined;
  const middle = (copy.length - 1) >> 1;
  quickselect(copy, middle);
  return copy[middle];
}
