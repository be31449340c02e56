import type { Device } from '../../../sim/record/hotspots/devices.ts';
import type { PartialRecord } from '../../../sim/record/schema.ts';
import { hotSpellsOf } from '../../run/spells.ts';

/** The links and uplinks that got hot. */
export function hotLinksOf(record: PartialRecord): Device[] {
  return [...new Set(hotSpellsOf(record).flatMap(({ device }) => (device.kind === 'node' ? [] : device)))];
}
