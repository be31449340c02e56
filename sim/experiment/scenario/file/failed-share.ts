import { isObject } from '../../../input/fields.ts';
import { parseQuantities } from './quantities.ts';
import { checkSharesInLimits } from './share-limits.ts';

/** `failed` counts requests, so an objective of `failed: 1%` can only mean their share. Availability judges that. */

/** The limit on availability that says the same; undefined unless this is a percentage of `failed`. */
export function asAvailabilityLimit(figure: string, bound: string, written: unknown) {
  if (!/(^|\.)failed$/.test(figure) || typeof written !== 'string') return undefined;
  const share = parseQuantities(written, `slo.failed.${bound}`);
  if (typeof share !== 'number' || share > 1) return undefined;
  return {
    figure: figure.replace(/failed$/, 'availability'),
    bound: bound === 'max' ? 'min' : 'max',
    limit: Number((1 - share).toFixed(15)),
  } as const;
}

/**
 * Rewrites such objectives in an unvalidated scenario. If availability has its own limit, the stricter one holds.
 *
 * @throws UserError for a share beyond 0 to 100 %, which the rewriting would hide
 */
export function withFailedSharesAsAvailability(raw: unknown, place: string): unknown {
  checkSharesInLimits(place, raw);
  if (!isObject(raw) || !isObject(raw['slo'])) return raw;
  const slo = new Map(Object.entries(raw['slo']));
  for (const [name, written] of Object.entries(raw['slo'])) {
    const counts = new Map(Object.entries(isObject(written) ? written : { max: written }));
    for (const [bound, limit] of counts) {
      const same = asAvailabilityLimit(name, bound, limit);
      if (same === undefined) continue;
      slo.set(same.figure, withStricter(slo.get(same.figure) ?? {}, same.bound, same.limit));
      counts.delete(bound);
      if (counts.size > 0) slo.set(name, Object.fromEntries(counts));
      else slo.delete(name);
    }
  }
  return { ...raw, slo: Object.fromEntries(slo) };
}

function withStricter(written: unknown, bound: 'max' | 'min', limit: number): object {
  const limits = isObject(written) ? written : { min: written };
  const own = parseQuantities(limits[bound] ?? limit, `slo.availability.${bound}`);
  const stricter = bound === 'min' ? Math.max : Math.min;
  return { ...limits, [bound]: typeof own === 'number' ? stricter(own, limit) : own };
}
