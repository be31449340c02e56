/**
 * Notices a change anywhere in a tree of plain data. It keeps the tree's values in one list that it reuses, which costs
 * far less than serialising or copying them.
 */
export class ChangeDetector {
  readonly #values: unknown[] = [];
  #count = 0;
  #hasChanged = false;

  /** Whether the tree differs from the one of the previous call. */
  update(tree: object): boolean {
    this.#count = 0;
    this.#hasChanged = false;
    this.#visit(tree);
    return this.#hasChanged;
  }

  #visit(tree: object): void {
    if (Array.isArray(tree)) for (const item of tree) this.#note(item);
    else for (const key in tree) this.#note((tree as Record<string, unknown>)[key]);
    this.#note(END);
  }

  #note(value: unknown): void {
    if (typeof value === 'object' && value !== null) this.#visit(value);
    else if (!Object.is(this.#values[this.#count++], value)) {
      this.#values[this.#count - 1] = value;
      this.#hasChanged = true;
    }
  }
}

const END = Symbol('end of a list or object');
