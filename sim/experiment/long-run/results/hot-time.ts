import { sumOf } from '../../../base/collections.ts';
import { SECOND_MS } from '../../../base/units.ts';
import { absent, exactOrLowerBound, type FigureValue } from '../../../record/figure-value.ts';
import {
  type DeviceLoads,
  isModelledByFlows,
  measuredDevices,
  modelledDevices,
} from '../../../record/hotspots/devices.ts';
import { findHotSpells, HOT_UTILISATION, hotNodeMs } from '../../../record/hotspots/spells.ts';
import { isSlowdown, type LongRunRecord, ResourcesByNode, type RunRecord } from '../../../record/schema.ts';

/** The figure `hotspotSeconds`: the spells of the flows, and those of processors in the judged window. */
export function hotTimeOf({ load, holdings, events }: LongRunRecord, window: RunRecord): FigureValue {
  if (load === undefined) return absent('no load was recorded');
  const resources = new ResourcesByNode(window.resources);
  const ofProcessors = findHotSpells(measuredDevices(window)).filter(
    (spell) => !isModelledByFlows(spell.device, resources.busiestOwn(spell.device.nodes, spell)),
  );
  const measuredMs = hotNodeMs(ofProcessors, window.scenario.warmupMs);
  const loads = modelledDevices(load, holdings);
  const missed =
    (measuredMs > 0 && 'processors are hot, and are measured only in a window') ||
    (events.some((event) => heatsWithinStep(event, loads)) && 'a slow disk is hot for less than a step of the run');
  return exactOrLowerBound((hotNodeMs(findHotSpells(loads)) + measuredMs) / SECOND_MS, missed || undefined);
}

/** Whether the work that a slowdown adds to its steps makes a disk hot while it lasts, but not in any whole step. */
function heatsWithinStep({ atMs, fault }: LongRunRecord['events'][number], { widthMs, devices }: DeviceLoads): boolean {
  if (fault?.endMs === undefined || !isSlowdown(fault.kind)) return false;
  const from = Math.floor(atMs / widthMs);
  const to = Math.ceil(fault.endMs / widthMs);
  const steps = (fault.endMs - atMs) / widthMs;
  return devices.some(({ id, busy }) => {
    const during = busy.slice(from, to);
    if (!fault.targets.includes(id) || during.some((share) => share >= HOT_UTILISATION)) return false;
    const usual = busy[from - 1] ?? busy[to] ?? 0;
    return usual + sumOf(during, (share) => share - usual) / steps >= HOT_UTILISATION;
  });
}
