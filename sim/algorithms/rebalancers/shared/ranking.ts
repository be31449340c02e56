/** Items in rising order of a score that changes for a few at a time. Ties keep the order in which they were given. */
export class Ranking<T> {
  readonly items: T[];
  readonly #compare: (a: T, b: T) => number;

  constructor(items: readonly T[], score: (item: T) => number) {
    const places = new Map(items.map((item, at) => [item, at]));
    this.#compare = (a, b) => score(a) - score(b) || (places.get(a) ?? 0) - (places.get(b) ?? 0);
    this.items = items.toSorted(this.#compare);
  }

  /** The scores of these items have changed. */
  update(...changed: readonly T[]): void {
    for (const item of changed) this.items.splice(this.items.indexOf(item), 1);
    for (const item of changed) this.items.splice(this.#placeFor(item), 0, item);
  }

  #placeFor(item: T): number {
    let low = 0;
    let high = this.items.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#compare(this.items[middle] ?? item, item) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
