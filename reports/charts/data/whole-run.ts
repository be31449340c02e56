import { sum } from 'simple-statistics';
import { recordOf } from '../../../sim/collections.ts';
import type { LongRunRecord, ModelledLoad, RunRecord } from '../../../sim/record/schema.ts';
import { shorten } from '../../answer/format.ts';
import { findHotHours, type ModelledDevice, modelledDevices } from '../../compare/answer.ts';
import { binAxis, chooseBins, meanPerBin } from './bins.ts';
import { nodeStateSpans, quantileHeadings, quantileRows } from './heat-rows.ts';
import { HEAT_METRICS, LOAD_PARTS } from './metrics.ts';
import { naturalOrder, zoneName } from './names.ts';
import { wholeRunAxis } from './time-axis.ts';

const MAX_DISKS = 40;
const MAX_LINKS = 8;
/** Below this utilisation, a row would have the colour of an idle one. */
const MIN_LINK_PERCENT = 10;
/** The limit on cells over all variants, for each part of the load. */
const MAX_CELLS = 14_000;
/** More marks than this, as a failure log has, would hide the cells. */
const MAX_EVENTS = 40;

/** The heatmaps of whole long runs, on one time axis; null unless all records have that load. */
export function wholeRunData(records: readonly Partial<Pick<RunRecord, 'longRun' | 'variant'>>[]) {
  const runs = records.flatMap(({ longRun }) => (longRun?.load ? { ...longRun, load: longRun.load } : []));
  if (runs.length < records.length) return null;
  const durationMs = Math.max(...runs.map(({ load }) => load.endMs));
  const time = wholeRunAxis(durationMs);
  const inUnits = ({ startMs, endMs }: { startMs: number; endMs: number }) => ({
    start: startMs / time.msPerUnit,
    end: endMs / time.msPerUnit,
  });
  const variants = runs.map((run, i) => {
    // The marks of the selected variant cross the rows of all.
    const whose = runs.length > 1 ? ` of ${shorten(records[i]?.variant?.name ?? '', 24)}` : '';
    const hot = findHotHours(run).flatMap(({ devices }) => devices);
    const heat = heatmapsOf(run, run.load, MAX_CELLS / runs.length, time.msPerUnit);
    return {
      heat,
      hotNodes: hot
        .filter(({ id }) => heat.all.rows.some((row) => row.id === id))
        .flatMap(({ id, periods }) => periods.map((period) => ({ id, ...inUnits(period), factor: 1 }))),
      bands: [...eventMarks(run), ...windowMarks(run, whose)]
        .sort((a, b) => a.atMs - b.atMs)
        // A mark at either end of the axis would get no label.
        .map(({ atMs, label }) => ({
          label,
          ...inUnits({ startMs: Math.min(atMs, durationMs - 1), endMs: atMs + 1 }),
        })),
    };
  });
  return { time, variants };
}

export function eventMarks({ events }: LongRunRecord) {
  return events.length > MAX_EVENTS ? [] : events.map(({ atMs, what }) => ({ atMs, label: shorten(what, 44) }));
}

/** The moments at which requests were measured. Those after the run stand at its end. */
function windowMarks({ windows = [], windowAtMs, servedMs = Infinity }: LongRunRecord, whose: string) {
  return Array.from(new Set(windows.map(({ atMs }) => atMs)), (atMs) => ({
    atMs: Math.min(atMs, servedMs),
    label: `${atMs === windowAtMs ? 'worst window' : 'window'}${whose}${atMs > servedMs ? ', after the end' : ''}`,
  }));
}

/** The links and uplinks that get at least half as busy as the busiest device; the busiest first. */
export function busyLinks(devices: readonly ModelledDevice[]): ModelledDevice[] {
  const minPercent = Math.max(MIN_LINK_PERCENT, ...devices.map(({ all }) => Math.max(...all) / 2));
  return devices
    .filter(({ resource, all }) => resource !== 'disk' && Math.max(...all) >= minPercent)
    .sort((a, b) => sum([...b.all]) - sum([...a.all]))
    .slice(0, MAX_LINKS);
}

/** The state of each of these disks in the middle of each step of time. */
export function diskStates({ holdings }: LongRunRecord, ids: readonly string[], length: number, stepMs: number) {
  const states = new Map(holdings?.nodes.map(({ id, state }) => [id, state]));
  const samples = Array.from(
    { length },
    (_, i) => holdings?.atMs.findLastIndex((atMs) => atMs <= (i + 0.5) * stepMs) ?? 0,
  );
  const nodes = ids.map((id) => ({ series: { state: samples.map((sample) => states.get(id)?.[sample] ?? 0) } }));
  return nodeStateSpans(nodes, { count: length, merged: 1 });
}

function heatmapsOf(run: LongRunRecord, load: ModelledLoad, cells: number, msPerUnit: number) {
  const devices = modelledDevices(load);
  const zones = new Map(load.disks.map(({ id, zone }) => [id, zoneName(zone)]));
  const headingOf = ({ id, resource }: ModelledDevice) => zones.get(id) ?? `${resource}s`;
  const inOrder = (a: ModelledDevice, b: ModelledDevice) =>
    naturalOrder(headingOf(a), headingOf(b)) || naturalOrder(a.id, b.id);
  const all = devices.filter(({ resource }) => resource === 'disk');
  const disks = chooseDisks(all, run).sort(inOrder);
  const rows = [...disks, ...busyLinks(devices).sort(inOrder)];
  const bins = chooseBins(load.requestsPerS.length, Math.floor(cells / rows.length));
  const hasQuantiles = disks.length < all.length;
  return recordOf(LOAD_PARTS, (part) => {
    const read = (device: ModelledDevice) =>
      meanPerBin(device[part], bins).map((percent) => Math.round(percent ?? 0) / 100);
    const table = [...rows.map(read), ...(hasQuantiles ? quantileRows(all.map(read), bins) : [])];
    return {
      rows: [
        ...rows.map((row) => ({ id: row.id, zone: headingOf(row) })),
        ...(hasQuantiles ? quantileHeadings(all.length) : []),
      ],
      metrics: recordOf(HEAT_METRICS, (metric) => (metric === 'utilisation' ? table : [])),
      states: diskStates(
        run,
        disks.map(({ id }) => id),
        bins.count,
        bins.merged * load.widthMs,
      ),
      nodes: all.length,
      shown: disks.length,
      ...binAxis(bins, load.widthMs, msPerUnit),
    };
  });
}

/** The disks that a small fault hit, and then the busiest. */
function chooseDisks(disks: readonly ModelledDevice[], { events }: LongRunRecord): ModelledDevice[] {
  if (disks.length <= MAX_DISKS) return [...disks];
  const hit = new Set(
    events.flatMap(({ fault }) => (fault && fault.targets.length <= 4 ? fault.targets : [])).slice(0, 8),
  );
  const heatOf = ({ id, all }: ModelledDevice) => (hit.has(id) ? 200 : Math.max(...all)) + sum([...all]) / all.length;
  return disks.toSorted((a, b) => heatOf(b) - heatOf(a)).slice(0, MAX_DISKS / 2 + hit.size);
}
