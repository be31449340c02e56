import { z } from 'zod';
import { murmur3Word } from '../hashes/hash.ts';
import type { Placement, PlacementDefinition, PlacementNode, PlacementTable } from './placement.ts';
import { type OwnerStream, StreamPlacement } from './shared/owner-stream.ts';
import { lineLength, reslice, type Slice } from './shared/slices.ts';

const options = z.strictObject({
  draws: z
    .int()
    .min(1)
    .max(10_000)
    .default(64)
    .describe(
      'Points drawn for a partition until its replicas are found; after that the slices behind the last one are asked.',
    ),
});

export type RandomSlicingOptions = z.infer<typeof options>;

/** The owners of the slices that a partition's points fall into, and after the last point those of the slices behind it. */
class SliceOwners implements OwnerStream {
  readonly #draws: number;
  readonly #starts: Float64Array;
  readonly #owners: Int32Array;
  #partition = 0;
  #drawn = 0;
  #slice = 0;

  constructor(draws: number, starts: Float64Array, owners: Int32Array) {
    this.#draws = draws;
    this.#starts = starts;
    this.#owners = owners;
  }

  start(partition: number): void {
    this.#partition = partition;
    this.#drawn = 0;
  }

  next(): number {
    if (this.#drawn < this.#draws) this.#slice = this.#sliceAt(murmur3Word(this.#partition, ++this.#drawn));
    else this.#slice = (this.#slice + 1) % this.#owners.length;
    return this.#owners[this.#slice] ?? 0;
  }

  #sliceAt(point: number): number {
    let low = 0;
    let high = this.#starts.length;
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if ((this.#starts[middle] ?? 0) <= point) low = middle;
      else high = middle;
    }
    return low;
  }
}

function create(nodes: readonly PlacementNode[], { draws }: RandomSlicingOptions, before?: PlacementTable): Placement {
  const places = new Map(nodes.map(({ id }, place) => [id, place]));
  const slices = reslice(before === undefined ? [] : slicesOf(before), nodes);
  const starts = Float64Array.from(slices, ({ start }) => start);
  const owners = Int32Array.from(slices, ({ id }) => places.get(id) ?? 0);
  const stream = new SliceOwners(draws, starts, owners);
  // Rows: the start of each slice, then its owner.
  const table = () => ({ nodes: nodes.map(({ id }) => id), rows: [[...starts], [...owners]] });
  return Object.assign(new StreamPlacement(nodes, stream, draws + slices.length), { table });
}

function slicesOf({ nodes, rows: [starts = [], owners = []] }: PlacementTable): Slice[] {
  return starts.map((start, at) => ({ start, end: starts[at + 1] ?? lineLength, id: nodes[owners[at] ?? -1] ?? '' }));
}

export const randomSlicing: PlacementDefinition<RandomSlicingOptions> = {
  name: 'random-slicing',
  summary:
    'A line cut into slices by weight, recut with the least change when nodes come and go; a partition’s hashes fall on slices.',
  source:
    'A. Miranda et al., "Random Slicing: efficient and scalable data placement for large-scale storage systems" (ACM TOS 2014). The hash is MurmurHash3.',
  complexity:
    'Lookup O(replicas × log slices); memory O(slices): those of n joins are O(n²) at worst, far fewer in practice.',
  weakness:
    'The slices must be kept and agreed on. Built from scratch for other nodes it moves much more than the least, up to half of all; a node without a share in the 32 bits of a hash would own nothing.',
  disruption: 2,
  options,
  create,
};
