import { definitionOf } from '../../../record/schema.ts';
import { warning } from '../../warning.ts';
import { comparesBalancers } from './ineffective-settings.ts';
import type { Rule } from './rule.ts';

/** Warns if balancers, which route only reads, are compared without reads or only by figures of puts. */
export const balancersComparedOnWrites: Rule = ({ answeredBy = [] }, variants) => {
  if (!comparesBalancers(variants)) return [];
  const hasReads = variants.some(({ sends }) => sends('get'));
  const asksOnlyForPuts = answeredBy.length > 0 && answeredBy.every((figure) => definitionOf(figure).op === 'put');
  if (hasReads && !asksOnlyForPuts) return [];
  return [warning(hasReads ? 'answeredBy' : 'traffic', 'balancers-of-writes', { hasReads })];
};
