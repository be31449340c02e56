/** Gives the partition of a block's name. `partitionOf` is the hashed layout. */
export type KeyLayout = (name: string, partitions: number) => number;

/** A partition holds the names from its first key up to the next bound. */
export interface KeyBound {
  readonly firstKey: string;
  readonly partition: number;
}

/** @param bounds - In ascending order. The first also takes all names before it; a partition without one is empty. */
export function orderedLayout(bounds: readonly KeyBound[]): KeyLayout {
  return (name) => {
    let low = 0;
    let high = bounds.length;
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if ((bounds[middle]?.firstKey ?? '') <= name) low = middle;
      else high = middle;
    }
    return bounds[low]?.partition ?? 0;
  };
}
