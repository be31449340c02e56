import type { RunRecord } from '../../../sim/record/schema.ts';

/** Whether too few hosts remain for a run's copies, so that some share a host or are never made. */
export function lacksHosts({ crowding = [], copies }: RunRecord): boolean {
  return crowding.some(({ isForced }) => isForced) || copies?.lacksNodes === true;
}

/** Whether a run ends before the copies that it has rebuilt are apart again. */
export function hasRebuiltOnSharedHosts({ crowding = [] }: RunRecord): boolean {
  return crowding.some(({ unrepaired }) => unrepaired !== undefined);
}
