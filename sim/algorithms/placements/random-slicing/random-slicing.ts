import { z } from 'zod';
import { murmur3Word } from '../../hashes/hash.ts';
import type { Placement, PlacementDefinition, PlacementNode, PlacementTable } from '../placement.ts';
import { StreamPlacement } from '../shared/owner-stream.ts';
import { lineLength, reslice, type Slice } from './slices.ts';

const options = z.strictObject({
  draws: z
    .int()
    .min(1)
    .max(10_000)
    .default(64)
    .describe(
      'Most random points drawn to find a partition’s replicas. If these are not enough, the slices after ' +
        'the last point are tried in order.',
    ),
});

export type RandomSlicingOptions = z.infer<typeof options>;

function sliceAt(starts: Float64Array, point: number): number {
  let low = 0;
  let high = starts.length;
  while (high - low > 1) {
    const middle = (low + high) >>> 1;
    if ((starts[middle] ?? 0) <= point) low = middle;
    else high = middle;
  }
  return low;
}

function create(nodes: readonly PlacementNode[], { draws }: RandomSlicingOptions, before?: PlacementTable): Placement {
  const places = new Map(nodes.map(({ id }, place) => [id, place]));
  const slices = reslice(before === undefined ? [] : slicesOf(before), nodes);
  const starts = Float64Array.from(slices, ({ start }) => start);
  const owners = Int32Array.from(slices, ({ id }) => places.get(id) ?? 0);
  let partition = 0;
  let drawn = 0;
  let slice = 0;
  const placement = new StreamPlacement(nodes, draws + slices.length, {
    start(number) {
      partition = number;
      drawn = 0;
    },
    next() {
      slice = drawn < draws ? sliceAt(starts, murmur3Word(partition, ++drawn)) : (slice + 1) % owners.length;
      return owners[slice] ?? 0;
    },
  });
  // Rows: the start of each slice, then its owner.
  const table = () => ({ nodes: nodes.map(({ id }) => id), rows: [[...starts], [...owners]] });
  return Object.assign(placement, { table });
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
