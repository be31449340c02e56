import { sum } from 'simple-statistics';
import type { PartialRecord } from '../../../sim/record/schema.ts';

export type MainOperation = 'get' | 'put';

/** Puts are the main operation above this share: a little over half, so that an even mix does not flip by chance. */
const MIN_PUT_SHARE = 0.53;

/**
 * The operation that dominates the traffic, whose latency the reports show by default. Inserts and the parts of uploads
 * count as puts.
 */
export function mainOperationOf(records: readonly Pick<PartialRecord, 'operations'>[]): MainOperation {
  const countOf = (wanted: MainOperation) =>
    sum(records.map(({ operations }) => operations.find(({ op }) => op === wanted)?.requests ?? 0));
  const gets = countOf('get');
  const puts = countOf('put');
  return puts > MIN_PUT_SHARE * (puts + gets) ? 'put' : 'get';
}
