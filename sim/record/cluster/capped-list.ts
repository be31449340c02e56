/** Keeps the first entries and counts the others, so that a record's size is bounded. */
export class CappedList<T> {
  readonly entries: T[] = [];
  omitted = 0;
  readonly #capacity: number;

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  /**
   * Adds an entry, or only counts it if the list is full. Exempt entries are always added. Returns whether the entry
   * was kept.
   */
  add(entry: T, isExempt = false): boolean {
    const isKept = isExempt || this.entries.length < this.#capacity;
    if (isKept) this.entries.push(entry);
    else this.omitted++;
    return isKept;
  }
}
