import type { NodeTable, RegisteredNode } from './node-table.ts';
import type { Partition } from './partition.ts';

/**
 * The partitions that may need the planner, so that a round costs what has changed. A partition is examined after it
 * was touched, and all are after a change of any node. Derived from the state, and not part of it.
 */
export class UnsettledPartitions {
  readonly #all: readonly Partition[];
  readonly #nodes: NodeTable;
  /** By number: 1 if the partition is in one of the two lists. */
  readonly #isListed: Uint8Array;
  #touched: Partition[] = [];
  #found: readonly Partition[] = [];
  #records: readonly RegisteredNode[] | undefined;
  #revision = -1;

  constructor(all: readonly Partition[], nodes: NodeTable) {
    this.#all = all;
    this.#nodes = nodes;
    this.#isListed = new Uint8Array(all.length);
  }

  touch(partition: Partition): void {
    if (this.#isListed[partition.number] === 1) return;
    this.#isListed[partition.number] = 1;
    this.#touched.push(partition);
  }

  /** The partitions that are unsettled at a revision, sorted by number. */
  at(revision: number): readonly Partition[] {
    const records = this.#nodes.all();
    if (revision === this.#revision && records === this.#records) return this.#found;
    const candidates = records === this.#records ? this.#found.concat(this.#touched) : this.#all;
    const replaced = new Set(records.filter((record) => record.replaced).map(({ description }) => description.id));
    const found: Partition[] = [];
    for (const partition of candidates) {
      const isUnsettled =
        (replaced.size > 0 && partition.replicas.some((node) => replaced.has(node))) || this.#hasWork(partition);
      this.#isListed[partition.number] = isUnsettled ? 1 : 0;
      if (isUnsettled) found.push(partition);
    }
    this.#found = found.sort((a, b) => a.number - b.number);
    this.#touched = [];
    this.#records = records;
    this.#revision = revision;
    return found;
  }

  #hasWork({ suspectLoss, missing, dropping, garbage, readers, former }: Partition): boolean {
    if (suspectLoss || missing.size + dropping.size + garbage.size + readers.length > 0) return true;
    return former.size > 0 && [...former.keys()].some((node) => this.#nodes.canGiveUpCopies(node));
  }
}
