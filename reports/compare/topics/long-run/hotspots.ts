import { type HotspotCause, isSameCause, QUEUEING_UTILISATION, type RunRecord } from '../../../../sim/record/schema.ts';
import { CLUSTER_OVERLOAD_THRESHOLD } from '../../../answer/messages/hotspot.ts';
import { groupHotspots, isCausedByRequests, labelHotspot } from '../hotspot/groups.ts';
import { findHotKey } from '../hotspot/hot-key.ts';
import { type HotspotTableRow, hotspotTableRows } from '../hotspot/hot-places.ts';
import { findHotHours, HOT_CAUSE_LABELS, type HotHours } from './hot-hours.ts';

/** What was hot in a long run. */
export interface WholeRunHotspots {
  /** The modelled hotspots. `measured` is the key, range or tenant that the window found behind one. */
  readonly hours: readonly (HotHours & { readonly measured: HotspotCause | undefined })[];
  /** What only the measured window shows: flows model no processors, gateways, metadata or bursts. */
  readonly inWindow: readonly HotspotTableRow[];
}

export function findWholeRunHotspots(record: RunRecord): WholeRunHotspots {
  const hours = (record.longRun ? findHotHours(record.longRun) : []).map((hot) => ({
    ...hot,
    measured: measuredCause(hot, record),
  }));
  const meanwhile = hours.filter((hot) => spansWindow(hot, record));
  const isInHours = ({ overload, cause, names, resource = 'disk' }: HotspotTableRow) =>
    meanwhile.some((hot) => {
      if (cause !== undefined && isCausedByRequests(cause)) return isSameCause(cause, hot.measured);
      // Flows model no compaction.
      if (cause?.kind === 'compaction' || hot.resource !== resource) return false;
      return overload !== undefined || hot.devices.some(({ name }) => names.includes(name));
    });
  return { hours, inWindow: hotspotTableRows(record).filter((row) => matters(row) && !isInHours(row)) };
}

/** Disks that are fairly busy for hours come near their limit now and then, by chance. */
function matters({ overload, harmed, busyShare, endsInWarmUp }: HotspotTableRow): boolean {
  const minShare = overload ? CLUSTER_OVERLOAD_THRESHOLD : QUEUEING_UTILISATION;
  return !endsInWarmUp && (harmed > 0 || (busyShare ?? 0) >= minShare);
}

/** Names the cause of a long run's hotspot in at most three words, for a label. */
export function labelHotHours(hot: HotHours, record: RunRecord): string {
  const cause = measuredCause(hot, record);
  return cause ? labelHotspot({ cause }) : HOT_CAUSE_LABELS[hot.cause];
}

/** Flows know that clients heat a device, and the window knows with which requests. */
function measuredCause(hot: HotHours, record: RunRecord): HotspotCause | undefined {
  if (hot.cause === 'slow-disk' || hot.cause === 'copying' || !spansWindow(hot, record)) return undefined;
  const isHot = (name: string) => hot.devices.some((device) => device.name === name);
  // A key on three of many hot disks does not explain the others.
  const explains = (names: readonly string[]) => 2 * names.filter(isHot).length > hot.devices.length;
  const group = groupHotspots(record).find(({ cause, names }) => cause && isCausedByRequests(cause) && explains(names));
  if (group !== undefined || hot.cause !== 'hot-key') return group?.cause;
  const key = findHotKey(record)?.key;
  return key === undefined ? undefined : { kind: 'key', firstKey: key };
}

/** Whether the measured window lies in these hours. It may begin just before their first bucket, or after the run. */
function spansWindow({ periods }: HotHours, { longRun }: RunRecord): boolean {
  if (longRun?.load === undefined) return false;
  const { widthMs, endMs: lastMs } = longRun.load;
  const atMs = Math.min(longRun.windowAtMs, lastMs);
  return periods.some(({ startMs, endMs }) => startMs - widthMs <= atMs && atMs <= endMs);
}
