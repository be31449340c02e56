import { type CrushBucket, type CrushReweight, type CrushType, noItem } from './crush-map.ts';
import { rjenkins2, rjenkins3 } from './rjenkins.ts';
import { straw } from './straw.ts';
import { straw2 } from './straw2.ts';

/** A mapper has used up the tries that it was given. */
export class OutOfTries extends Error {}

/** Parameters shared by all searches of one rule step. */
export class CrushSearch {
  /** CRUSH's input value. */
  x = 0;
  tries = 0;
  leafTries = 0;
  localTries = 0;
  fallbackTries = 0;
  varyR = 0;
  stable = false;
  reweight: CrushReweight | undefined;
  triesLeft: number | undefined;

  countTry(): void {
    if (this.triesLeft !== undefined && --this.triesLeft < 0) throw new OutOfTries();
  }
}

/**
 * How one draw ended: at an item of the wanted type, in a bucket above it, or at one that has none of that type below
 * it.
 */
export type Drawn = 'arrived' | 'above' | 'dead-end';

/** One walk down the tree; kept and used again, so that a search allocates nothing. */
export class Descent {
  /** The item drawn last. */
  item = noItem;
  /** The bucket behind it; undefined if it is a device. */
  bucket: CrushBucket | undefined;

  /**
   * Draws from `bucket`, which must not be empty.
   *
   * @param position - Selects the weight set.
   * @param failures - How many tries in this bucket have failed.
   */
  draw(
    bucket: CrushBucket,
    { x, fallbackTries }: CrushSearch,
    r: number,
    type: CrushType,
    position = 0,
    failures = 0,
  ): Drawn {
    const isFallback = fallbackTries > 0 && failures > fallbackTries && failures >= bucket.items.length >> 1;
    const place = isFallback ? permuted(bucket, x, r) : weighted(bucket, x, r, position);
    this.item = bucket.items[place] ?? noItem;
    this.bucket = bucket.children[place];
    if ((this.bucket?.type ?? 0) === type) return 'arrived';
    return this.bucket === undefined ? 'dead-end' : 'above';
  }
}

function weighted(bucket: CrushBucket, x: number, r: number, position: number): number {
  const { straws, weightSets } = bucket;
  if (straws !== undefined) return straw(bucket.items, straws, x, r);
  return straw2(weightSets?.[Math.min(position, weightSets.length - 1)] ?? bucket, x, r);
}

/** Whether `item` stands in `out` from `from` up to, but not including, `to`. */
export function isAmong(out: Int32Array, from: number, to: number, item: number): boolean {
  for (let at = from; at < to; at++) if (out[at] === item) return true;
  return false;
}

/** Whether a device is out for this input. */
export function isOut({ x, reweight }: CrushSearch, device: number): boolean {
  const weight = reweight === undefined ? 0x10000 : reweight(device);
  if (weight >= 0x10000) return false;
  return weight === 0 || (rjenkins2(x, device) & 0xffff) >= weight;
}

/**
 * Position of the item number `r` in an order of the bucket's items that depends on `x` but not on weights. It makes a
 * search through the whole bucket possible.
 *
 * Source: Ceph, `bucket_perm_choose`.
 */
function permuted({ id, items }: CrushBucket, x: number, r: number): number {
  const order = items.map((_, place) => place);
  const wanted = r % items.length;
  for (let at = 0; at <= wanted; at++) {
    const other = at + (rjenkins3(x, id, at) % (items.length - at));
    const one = order[at] ?? 0;
    const two = order[other] ?? 0;
    order[at] = two;
    order[other] = one;
  }
  return order[wanted] ?? 0;
}
