import type { NodeId } from '../../host.ts';
import type { BlockAt } from '../../store/model.ts';

/** Where the blocks of live objects really are. Only a simulation can tell. */
export interface LiveBlocks {
  /** The write quorum W. A block may be on only this many replicas before metadata reports the others as incomplete. */
  readonly writeQuorum: number;
  idsIn(partition: number): Iterable<string>;
  /** Whether an object still refers to the block. */
  has(block: BlockAt): boolean;
  /** Returns a test of whether the chosen nodes have an intact copy of a block, or k distinct shards of it. */
  heldBy(partition: number, isChosen: (node: NodeId) => boolean): (id: string) => boolean;
}

/** Finds live blocks that some nodes cannot supply. */
export class MissingBlockSearch {
  readonly #blocks: LiveBlocks;
  /** The result of each partition's last search. While one of these is still missing, no new search is needed. */
  readonly #found = new Map<number, string[]>();

  constructor(blocks: LiveBlocks) {
    this.#blocks = blocks;
  }

  findsAny(partition: number, isChosen: (node: NodeId) => boolean): boolean {
    const isHeld = this.#blocks.heldBy(partition, isChosen);
    const known = this.#found.get(partition) ?? [];
    known.length = known.findLastIndex((id) => this.#blocks.has({ partition, id }) && !isHeld(id)) + 1;
    if (known.length > 0) return true;
    const found = [...this.#blocks.idsIn(partition)].filter((id) => !isHeld(id));
    this.#found.set(partition, found);
    return found.length > 0;
  }
}
