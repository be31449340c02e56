import { SECOND_MS } from '../../../base/units.ts';
import { absent, exactOrLowerBound, type FigureValue } from '../../../record/figure-value.ts';
import { isModelledByFlows, measuredDevices, modelledDevices } from '../../../record/hotspots/devices.ts';
import { findHotSpells, hotNodeMs } from '../../../record/hotspots/spells.ts';
import { type LongRunRecord, ResourcesByNode, type RunRecord } from '../../../record/schema.ts';

/** The figure `hotspotSeconds`: the spells of the flows, and those of processors in the judged window. */
export function hotTimeOf({ load, holdings }: LongRunRecord, window: RunRecord): FigureValue {
  if (load === undefined) return absent('no load was recorded');
  const resources = new ResourcesByNode(window.resources);
  const ofProcessors = findHotSpells(measuredDevices(window)).filter(
    (spell) => !isModelledByFlows(spell.device, resources.busiestOwn(spell.device.nodes, spell)),
  );
  const measuredMs = hotNodeMs(ofProcessors, window.scenario.warmupMs);
  return exactOrLowerBound(
    (hotNodeMs(findHotSpells(modelledDevices(load, holdings))) + measuredMs) / SECOND_MS,
    measuredMs > 0 ? 'processors are hot, and are measured only in a window' : undefined,
  );
}
