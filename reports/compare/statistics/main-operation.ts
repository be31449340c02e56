import { sum } from 'simple-statistics';
import type { Footage } from '../../../sim/record/schema.ts';

export type MainOperation = 'get' | 'put';

/** Puts must outnumber gets by this many standard deviations, so that an even mix does not change sides by chance. */
const MIN_DEVIATIONS = 3;

/**
 * The operation whose latency table, picture and answer give by default: the one that the traffic mostly does. Inserts
 * and the parts of uploads are puts.
 */
export function mainOperationOf(records: readonly Pick<Footage, 'operations' | 'variant'>[]): MainOperation {
  // All variants get the same requests, so more of them are no larger sample.
  const variants = new Set(records.map(({ variant }) => variant.name)).size;
  const countOf = (wanted: MainOperation) =>
    sum(records.map(({ operations }) => operations.find(({ op }) => op === wanted)?.requests ?? 0)) / variants;
  const gets = countOf('get');
  const puts = countOf('put');
  return puts - gets > MIN_DEVIATIONS * Math.sqrt(puts + gets) ? 'put' : 'get';
}
