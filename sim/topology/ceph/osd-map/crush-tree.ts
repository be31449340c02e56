import type { CrushBucket } from '../../../algorithms/placements/crush/crush-map.ts';
import { pow } from '../../../base/math.ts';
import { InputError } from '../../../input/input-error.ts';
import { type Crush, FULL_WEIGHT, fixedWeight, type OsdMap, type OsdMapBucket, type Pool } from './osd-map.ts';

/** The key of the weight set that serves every pool without one of its own. */
export const COMPAT = '-1';

/** Builds the CRUSH tree below a dumped bucket, with the weight sets of one pool. @throws InputError */
export function treeOf(top: OsdMapBucket, { crush, oldStraws }: OsdMap, pool: Pool): CrushBucket {
  const buckets = new Map(crush.buckets.map((bucket) => [bucket.id, bucket]));
  const args = new Map((crush.choose_args[pool.id] ?? crush.choose_args[COMPAT])?.map((arg) => [arg.bucket_id, arg]));
  const build = (bucket: OsdMapBucket): CrushBucket => {
    const { id, name, type_id: type, alg, hash } = bucket;
    if (!['straw', 'straw2'].includes(alg) || hash !== 'rjenkins1')
      throw new InputError(
        `has the bucket ${name} with alg ${alg} and hash ${hash}; accepted: straw or straw2, and rjenkins1. ` +
          'For an estimate, give --cluster the file of `ceph osd df tree` alone',
      );
    const items = Int32Array.from(bucket.items, (item) => item.id);
    const weights = Float64Array.from(bucket.items, (item) => item.weight);
    const children = bucket.items.map((item) => buckets.get(item.id)).map((child) => child && build(child));
    const plain = { id, type, items, weights, children };
    if (alg === 'straw')
      return { ...plain, straws: strawsOf(bucket, oldStraws.has(id) ? 0 : crush.tunables.straw_calc_version) };
    const arg = args.get(id);
    if (arg === undefined) return plain;
    const hashed = arg.ids.length > 0 ? Int32Array.from(arg.ids) : items;
    const sets =
      arg.weight_set.length > 0 ? arg.weight_set.map((set) => Float64Array.from(set, fixedWeight)) : [weights];
    return { ...plain, weightSets: sets.map((set) => ({ items: hashed, weights: set })) };
  };
  return build(top);
}

/** The buckets whose straws depend on whether they last changed before or after `straw_calc_version` was raised. */
export function ambiguousStraws({ buckets, tunables }: Crush): readonly number[] {
  const differs = (bucket: OsdMapBucket) =>
    strawsOf(bucket, 0).join() !== strawsOf(bucket, tunables.straw_calc_version).join();
  return buckets.filter((bucket) => bucket.alg === 'straw' && differs(bucket)).map(({ id }) => id);
}

/**
 * Computes each item's straw length, which dumps leave out. Heavier items get longer straws. Version 0 of Ceph's
 * algorithm miscounts the heavier items if weights are equal or 0.
 *
 * Source: Ceph, `crush_calc_straw`.
 */
function strawsOf({ items }: OsdMapBucket, version: number): Uint32Array {
  const weights = items.map(({ weight }) => weight);
  const rising = [...new Set(weights)].filter((weight) => weight > 0).sort((a, b) => a - b);
  const rivalsAt = (weight: number) =>
    weights.filter((other) => (version > 0 ? other >= weight : other > weight || other <= (rising[0] ?? 0))).length;
  const lengths = new Map<number, number>();
  let length = 1;
  let below = 0;
  let lighter = 0;
  for (const weight of rising) {
    const rivals = rivalsAt(weight);
    // Ceph multiplies in 32 bits here. Straws are truncated to 16 binary places, so the last bit of `pow` does not
    // matter.
    if (below > 0) length *= pow(1 / (below / (below + (Math.imul(rivals, weight - lighter) >>> 0))), 1 / rivals);
    lengths.set(weight, length * FULL_WEIGHT);
    below += (weight - lighter) * rivals;
    lighter = weight;
  }
  return Uint32Array.from(weights, (weight) => lengths.get(weight) ?? 0);
}
