import { sumSimple } from 'simple-statistics';
import type { HotspotCause } from '../schema.ts';
import type { SampledNodeRequest } from './node-work.ts';

/**
 * Measurements of a hot node during its episode. Work is the share of the time that it would take on a healthy node.
 */
export interface HotNodeEvidence {
  readonly busyShare: number;
  readonly clientWork: { readonly own: number; readonly peers: number };
  readonly copyWork: { readonly own: number; readonly peers: number };
  readonly compactionWork: { readonly own: number; readonly peers: number };
  readonly newDataWork: { readonly own: number; readonly peers: number };
  /** The work that the node would save if its cache hit as often as its peers' caches. */
  readonly coldWork: number;
  /** The node's stored bytes, and its time per read, as ratios to those of its peers. */
  readonly dataRatio: number;
  readonly readTimeRatio: number;
  readonly hasDeviceFault: boolean;
  readonly items: readonly SampledNodeRequest[];
  peersItems(): readonly SampledNodeRequest[];
}

/** A cause must explain at least this share of the work that a node does beyond its peers. */
const MIN_EXPLAINED_SHARE = 0.5;
/** A device counts as slow if it takes this many times as long as its peers. */
const MIN_SLOWNESS = 1.5;
/** Data is a cause only if the node holds this share more than its peers, relative to its speed. */
const MIN_DATA_SURPLUS = 0.2;
/** The minimum share of the work that a key or range, a tenant, or a cold cache needs to be named as the cause. */
const MIN_SHARE = { keys: 1 / 3, tenant: 2 / 3, cold: 1 / 5 };
/**
 * A tenant's share of the hot node must exceed its share of the peers by this much. An evenly spread tenant makes no
 * single node hot.
 */
const MIN_TENANT_EXCESS = 0.2;
/** A key, range or tenant needs at least this many sampled requests to be named as the cause. */
const MIN_ITEMS = 10;

/** Returns the most specific cause that explains a hot node. */
export function diagnoseHotNode(evidence: HotNodeEvidence, rangeLength: number | undefined): HotspotCause {
  const { busyShare, clientWork, copyWork, compactionWork, coldWork } = evidence;
  const { dataRatio, readTimeRatio, hasDeviceFault, items } = evidence;
  const work = clientWork.own + copyWork.own + compactionWork.own;
  const peersWork = clientWork.peers + copyWork.peers + compactionWork.peers;
  // Busy time is load × slowness, so the device is the cause if its slowness exceeds the node's relative load.
  const slowness = readTimeRatio * (hasDeviceFault ? busyShare / work : 1);
  if (slowness >= Math.max(MIN_SLOWNESS, work / readTimeRatio / peersWork || 0)) return { kind: 'slow-device' };
  if (!hasDeviceFault && work < MIN_EXPLAINED_SHARE * busyShare) return { kind: 'unknown' };
  const needed = MIN_EXPLAINED_SHARE * Math.max(0, work - peersWork);
  if (copyWork.own - copyWork.peers > needed) return { kind: 'repair' };
  if (compactionWork.own - compactionWork.peers > needed) return { kind: 'compaction' };
  const keys = dominantKeys(items, Math.max(MIN_SHARE.keys, needed / clientWork.own), rangeLength);
  if (keys !== undefined) return keys;
  if (evidence.newDataWork.own - evidence.newDataWork.peers > needed) return { kind: 'new-data' };
  if (coldWork > Math.max(needed, MIN_SHARE.cold * work)) return { kind: 'cold-cache' };
  const surplus = dataRatio * readTimeRatio - 1;
  if (surplus >= MIN_DATA_SURPLUS && surplus * clientWork.peers > needed) return { kind: 'data' };
  const { tenant } = dominantTenant(items);
  const shareIn = (all: readonly SampledNodeRequest[]) =>
    totalWorkMs(all.filter((item) => item.tenant === tenant)) / totalWorkMs(all) || 0;
  const isTenant = tenant !== undefined && shareIn(items) - shareIn(evidence.peersItems()) >= MIN_TENANT_EXCESS;
  return isTenant ? { kind: 'tenant', tenant } : { kind: 'requests' };
}

export function diagnoseHotPartition(
  items: readonly SampledNodeRequest[],
  rangeLength: number | undefined,
): HotspotCause {
  if (dominantGroup(items, ({ isPlaced }) => isPlaced, MIN_EXPLAINED_SHARE)[0]?.isPlaced) return { kind: 'new-data' };
  return dominantKeys(items, MIN_EXPLAINED_SHARE, rangeLength) ?? { kind: 'requests', ...dominantTenant(items) };
}

export function dominantTenant(items: readonly SampledNodeRequest[]): Pick<HotspotCause, 'tenant'> {
  const tenant = dominantGroup(items, (item) => item.tenant, MIN_SHARE.tenant)[0]?.tenant;
  return tenant === undefined ? {} : { tenant };
}

function dominantKeys(
  items: readonly SampledNodeRequest[],
  minShare: number,
  rangeLength: number | undefined,
): HotspotCause | undefined {
  // A write that a placement policy sent to this node would have come under any key, so it is not grouped by key.
  const ofKey = dominantGroup(items, (item) => (item.isPlaced ? item : item.key), minShare);
  if (ofKey[0] !== undefined) return { kind: 'key', firstKey: ofKey[0].key, ...dominantTenant(ofKey) };
  if (rangeLength === undefined) return undefined;
  const [ofRange = []] = [1, rangeLength]
    .map((length) => dominantGroup(items, ({ partition }) => Math.floor(partition / length), minShare))
    .filter((group) => group.length > 0);
  const keys = ofRange.map(({ key }) => key).sort();
  return keys.length === 0
    ? undefined
    : { kind: 'range', firstKey: keys[0], lastKey: keys.at(-1), ...dominantTenant(ofRange) };
}

/**
 * Returns the group of requests with the most work, or nothing if it has less than `minShare` of the work or too few
 * samples.
 */
function dominantGroup(
  items: readonly SampledNodeRequest[],
  groupOf: (item: SampledNodeRequest) => unknown,
  minShare: number,
): SampledNodeRequest[] {
  const groups = Array.from(Map.groupBy(items, groupOf).values(), (group) => ({ group, workMs: totalWorkMs(group) }));
  const [most] = groups.sort((a, b) => b.workMs - a.workMs);
  return most && most.group.length >= MIN_ITEMS && most.workMs >= minShare * totalWorkMs(items) ? most.group : [];
}

function totalWorkMs(items: readonly SampledNodeRequest[]): number {
  return sumSimple(items.map(({ workMs }) => workMs));
}
