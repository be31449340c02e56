/** A key's sequence of bounded hashes, for algorithms that rehash. */
export interface Draws {
  /** The first one, 0 to `bound` − 1. */
  first(bound: number): number;
  /** The next one, after the previous one hit the removed `bucket`. */
  again(bucket: number, bound: number): number;
}
