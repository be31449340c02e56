import type { RunRecord } from '../../../sim/record/schema.ts';

/** Whether a run ends with copies together on a host, because too few hosts remain to keep them apart. */
export function lacksHosts({ crowding = [] }: RunRecord): boolean {
  return crowding.some(({ isForced }) => isForced);
}

/** Whether a run ends before the copies that it has rebuilt are apart again. */
export function hasRebuiltOnSharedHosts({ crowding = [] }: RunRecord): boolean {
  return crowding.some(({ unrepaired }) => unrepaired !== undefined);
}
