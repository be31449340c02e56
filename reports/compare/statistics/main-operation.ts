import { sum } from 'simple-statistics';
import type { PartialRecord } from '../../../sim/record/schema.ts';

export type MainOperation = 'get' | 'put';

/** A little over half, so that an even mix does not change sides by chance. */
const MIN_PUT_SHARE = 0.53;

/**
 * The operation whose latency table, picture and answer give by default: the one that the traffic mostly does. Inserts
 * and the parts of uploads are puts.
 */
export function mainOperationOf(records: readonly Pick<PartialRecord, 'operations'>[]): MainOperation {
  const countOf = (wanted: MainOperation) =>
    sum(records.map(({ operations }) => operations.find(({ op }) => op === wanted)?.requests ?? 0));
  const gets = countOf('get');
  const puts = countOf('put');
  return puts > MIN_PUT_SHARE * (puts + gets) ? 'put' : 'get';
}
