import { createHash } from 'node:crypto';
import type { ResolvedVariant } from '../scenario/loaded-scenario.ts';

/** A digest of the whole resolved variant, including its prose, since all of that may appear in the record. */
export function resolvedVariantDigest(variant: ResolvedVariant): string {
  const { name, settings, scenario, unwritten, defect, expect, pilot } = variant;
  const { budgets, easings, measuresZones, judgedBy, hasRivals } = variant;
  const piloted = pilot ? [pilot.name, pilot.scenario] : [];
  const own = [name, settings, scenario, unwritten, defect, expect];
  return createHash('sha256')
    .update(JSON.stringify([...own, ...piloted, budgets, easings, measuresZones, judgedBy, hasRivals]))
    .digest('hex');
}

/**
 * Whether the scenario holds values that JSON cannot represent, such as functions, maps or infinity. Its digest does
 * not cover those.
 */
export function hasNonJsonValues({ scenario }: ResolvedVariant): boolean {
  let found = false;
  JSON.stringify(scenario, (_key, value: unknown) => {
    found ||= !isPlain(value);
    return value;
  });
  return found;
}

function isPlain(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value);
  if (typeof value !== 'object' || value === null)
    return ['string', 'boolean', 'undefined', 'object'].includes(typeof value);
  return Array.isArray(value) || [Object.prototype, null].includes(Object.getPrototypeOf(value));
}
