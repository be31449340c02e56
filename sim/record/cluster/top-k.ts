import { itemAt } from '../../base/collections.ts';
import { byName } from '../../base/names.ts';

/** One of the heaviest items of a stream. Its true weight is in `[weight − error, weight]`. */
export interface HeavyItem {
  readonly key: string;
  readonly weight: number;
  readonly error: number;
}

/**
 * The heaviest items of a stream in bounded memory: Space-Saving (Metwally, Agrawal, El Abbadi, "Efficient
 * computation of frequent and top-k elements in data streams", ICDT 2005), weighted. Counters are kept in a binary
 * heap with the lightest on top; a new item takes over the lightest counter and inherits its weight as error.
 *
 * Guarantees: no weight is understated; none is overstated by more than total / capacity; and every item heavier
 * than total / capacity is among the counters. O(log capacity) an item, nothing allocated once it is full.
 */
export class TopK {
  readonly capacity: number;
  readonly #slotOf = new Map<string, number>();
  readonly #keys: string[] = [];
  readonly #weights: Float64Array;
  readonly #errors: Float64Array;
  /** The counters' slots as a min-heap by weight. */
  readonly #heap: Int32Array;
  /** Position of each slot in the heap. */
  readonly #position: Int32Array;
  #size = 0;
  #total = 0;

  constructor(capacity: number) {
    if (!(Number.isInteger(capacity) && capacity >= 1)) {
      throw new RangeError(`top-k: capacity is ${capacity}; a whole number, 1 or more, is accepted`);
    }
    this.capacity = capacity;
    this.#weights = new Float64Array(capacity);
    this.#errors = new Float64Array(capacity);
    this.#heap = new Int32Array(capacity);
    this.#position = new Int32Array(capacity);
  }

  /** The exact total weight of all items added. */
  get total(): number {
    return this.#total;
  }

  /** Counts an item; `weight` ≥ 0. */
  add(key: string, weight = 1): void {
    this.#total += weight;
    let slot = this.#slotOf.get(key);
    if (slot === undefined) slot = this.#size < this.capacity ? this.#addCounter(key) : this.#replaceLightest(key);
    this.#weights[slot] = (this.#weights[slot] ?? 0) + weight;
    this.#siftDown(this.#position[slot] ?? 0);
  }

  /** Lower bound of an item's weight: 0 when it has no counter. */
  minWeightOf(key: string): number {
    const slot = this.#slotOf.get(key);
    return slot === undefined ? 0 : (this.#weights[slot] ?? 0) - (this.#errors[slot] ?? 0);
  }

  /** Returns the `n` heaviest items, heaviest first. Ties are ordered by key. */
  top(n: number): HeavyItem[] {
    const items: HeavyItem[] = [];
    for (let slot = 0; slot < this.#size; slot++) {
      items.push({
        key: itemAt(this.#keys, slot),
        weight: itemAt(this.#weights, slot),
        error: itemAt(this.#errors, slot),
      });
    }
    items.sort((a, b) => b.weight - a.weight || byName(a.key, b.key));
    return items.slice(0, n);
  }

  clear(): void {
    if (this.#size > 0) this.#slotOf.clear();
    this.#size = 0;
    this.#total = 0;
  }

  #addCounter(key: string): number {
    const slot = this.#size++;
    this.#weights[slot] = 0;
    this.#errors[slot] = 0;
    this.#heap[slot] = slot;
    this.#position[slot] = slot;
    this.#keys[slot] = key;
    this.#slotOf.set(key, slot);
    this.#siftUp(slot);
    return slot;
  }

  #replaceLightest(key: string): number {
    const slot = this.#heap[0] ?? 0;
    this.#slotOf.delete(this.#keys[slot] ?? '');
    this.#errors[slot] = this.#weights[slot] ?? 0;
    this.#keys[slot] = key;
    this.#slotOf.set(key, slot);
    return slot;
  }

  #weightAt(position: number): number {
    return this.#weights[this.#heap[position] ?? 0] ?? 0;
  }

  #swap(a: number, b: number): void {
    const slotA = this.#heap[a] ?? 0;
    const slotB = this.#heap[b] ?? 0;
    this.#heap[a] = slotB;
    this.#heap[b] = slotA;
    this.#position[slotA] = b;
    this.#position[slotB] = a;
  }

  #siftUp(from: number): void {
    let position = from;
    while (position > 0) {
      const parent = (position - 1) >> 1;
      if (this.#weightAt(parent) <= this.#weightAt(position)) return;
      this.#swap(parent, position);
      position = parent;
    }
  }

  #siftDown(from: number): void {
    let position = from;
    for (;;) {
      let lightest = 2 * position + 1;
      if (lightest >= this.#size) return;
      if (lightest + 1 < this.#size && this.#weightAt(lightest + 1) < this.#weightAt(lightest)) lightest++;
      if (this.#weightAt(position) <= this.#weightAt(lightest)) return;
      this.#swap(position, lightest);
      position = lightest;
    }
  }
}
