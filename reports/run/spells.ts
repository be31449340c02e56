import { meanOf } from '../../sim/base/collections.ts';
import type { Resource } from '../../sim/notices/resources.ts';
import {
  type Device,
  isModelledByFlows,
  type ModelledDevice,
  measuredDevices,
  modelledDevices,
} from '../../sim/record/hotspots/devices.ts';
import { findHotSpells, type HotSpell, overlapMs } from '../../sim/record/hotspots/spells.ts';
import {
  type Hotspot,
  type HotspotCause,
  type KeyAccessPattern,
  keyRangesOverlap,
  type ModelledLoad,
  type PartialRecord,
  ResourcesByNode,
  slows,
} from '../../sim/record/schema.ts';
import type { HeatCause } from '../answer/messages/hotspot.ts';
import type { RunEvent } from './events.ts';
import { viewOf } from './view.ts';

/** Clients or copying count as the sole cause from this share of a device's load on. */
const MIN_SOLE_SHARE = 0.75;
/** A hot key is the cause if it draws this share of all requests, and the device is this much busier than its peers. */
const MIN_KEY_SHARE = 0.1;
const MIN_KEY_RATIO = 1.25;
/** The traffic is at a peak from this multiple of its mean rate on. */
const MIN_PEAK = 1.2;

export interface Period {
  readonly startMs: number;
  readonly endMs: number;
}

/** A hot spell on the run's clock, with its cause. */
export interface ExplainedSpell extends HotSpell {
  /** Undefined in older records, and for the backend of a proxy. */
  readonly resource: Resource | undefined;
  readonly cause: HeatCause | undefined;
  /** Its time on the clock of the record's series. Undefined if a long run's window lies at another time. */
  readonly inTrial: Period | undefined;
  readonly isInWarmUp: boolean;
  /** What the recorder found at its node meanwhile: the keys, the harm, and what ended it. */
  readonly recorded: Hotspot | undefined;
  /** What a long run's flows have for it. Without these, the spell was measured with requests. */
  readonly flows?: { readonly clientShare: number; readonly requestsPerS: number };
}

const known = new WeakMap<PartialRecord, readonly ExplainedSpell[]>();

/** All hot spells of a run. Those of a long run come from its flows, and from its window for what flows lack. */
export function hotSpellsOf(record: PartialRecord): readonly ExplainedSpell[] {
  const spells = known.get(record) ?? explainSpells(record);
  known.set(record, spells);
  return spells;
}

function explainSpells(record: PartialRecord): ExplainedSpell[] {
  const { longRun } = record;
  const resources = new ResourcesByNode(record.resources);
  const measured = findHotSpells(measuredDevices(record)).map((spell) => explainMeasured(spell, record, resources));
  if (longRun?.load === undefined) return measured;
  const { load, holdings } = longRun;
  return [
    ...findHotSpells(modelledDevices(load, holdings)).map((spell) => explainModelled(spell, record, load)),
    ...measured.filter(({ device, resource, isInWarmUp }) => !isInWarmUp && !isModelledByFlows(device, resource)),
  ];
}

function explainMeasured(spell: HotSpell, record: PartialRecord, resources: ResourcesByNode): ExplainedSpell {
  const { device, startMs, endMs, isOverload } = spell;
  const { scenario, overloads, faults } = record;
  const resource = device.kind === 'node' ? resources.busiestOwn(device.nodes, spell) : device.kind;
  const recorded = isOverload ? undefined : recordedAt(device, spell, record);
  const causeOf = (): HeatCause | undefined => {
    if (recorded?.cause) return withKnownKeys(recorded.cause, record);
    if (isSlowedDuring(spell, resource, faults)) return { kind: 'slow-device' };
    const overload = device.hasData ? overloads?.find((each) => overlapMs(each, spell) > 0) : undefined;
    if (overload?.hasColdCaches) return { kind: 'cold-cache' };
    if (overload?.tenant !== undefined) return { kind: 'tenant', tenant: overload.tenant };
    const [disk] = resource === 'disk' ? resources.of(device.id, resource) : [];
    return disk?.isMostlySyncing && { kind: 'syncs' };
  };
  const { measured, model } = viewOf(record);
  const offsetMs = Math.min(measured.atMs, model?.load?.endMs ?? Infinity);
  return {
    ...spell,
    startMs: offsetMs + startMs,
    endMs: offsetMs + endMs,
    resource,
    cause: causeOf(),
    inTrial: { startMs, endMs },
    isInWarmUp: endMs <= scenario.warmupMs,
    recorded,
  };
}

function explainModelled(spell: HotSpell<ModelledDevice>, record: PartialRecord, load: ModelledLoad): ExplainedSpell {
  const { device, from, to, startMs, endMs, busyShare, peersShare } = spell;
  const { events, measured } = viewOf(record);
  const resource = device.kind === 'node' ? 'disk' : device.kind;
  const during = (series: readonly number[]) => meanOf(series.slice(from, to)) ?? 0;
  // A window may begin just before the first step of its spell, or after the run.
  const atMs = Math.min(measured.atMs, load.endMs);
  const hasWindow = startMs - load.widthMs <= atMs && atMs <= endMs;
  const inTrial = hasWindow ? { startMs: 0, endMs: record.scenario.durationMs } : undefined;
  const recorded = inTrial && recordedAt(device, inTrial, record);
  const clientShare = Math.min(busyShare, during(device.clients));
  const requestsPerS = during(load.requestsPerS);
  const causeOf = (): HeatCause => {
    if (isSlowedDuring(spell, resource, events)) return { kind: 'slow-device' };
    if (clientShare <= (1 - MIN_SOLE_SHARE) * busyShare) return { kind: 'repair' };
    if (clientShare < MIN_SOLE_SHARE * busyShare) return { kind: 'repair-and-requests' };
    // Flows know that clients heat a device, and the window knows with which requests.
    if (recorded?.cause && isCausedByRequests(recorded.cause)) return recorded.cause;
    const standsOut = clientShare >= MIN_KEY_RATIO * (peersShare ?? 1);
    if (standsOut && during(load.hotKeyPerS) >= MIN_KEY_SHARE * requestsPerS) return { kind: 'key' };
    return { kind: requestsPerS >= MIN_PEAK * (meanOf(load.requestsPerS) ?? 0) ? 'peak' : 'requests' };
  };
  const flows = { clientShare, requestsPerS: Math.max(...load.requestsPerS.slice(from, to)) };
  return { ...spell, resource, cause: causeOf(), inTrial, isInWarmUp: false, recorded, flows };
}

/** The recorded episode of a device's node that covers most of a period. */
function recordedAt({ kind, nodes }: Device, period: Period, { hotspots = [], uneven = [] }: PartialRecord) {
  const isOfDevice = ({ subject, id, busy }: Hotspot) =>
    subject === 'node' && nodes.includes(id) && (nodes.length === 1 || (kind === 'link' && busy?.resource === 'link'));
  return [...hotspots, ...uneven]
    .filter((each) => isOfDevice(each) && overlapMs(each, period) > 0)
    .sort((a, b) => overlapMs(b, period) - overlapMs(a, period))[0];
}

type Slowdown = Pick<RunEvent, 'kind' | 'targets' | 'startMs' | 'endMs'>;

/** Whether a fault slowed a device for most of a spell. */
function isSlowedDuring(spell: HotSpell, resource: Resource | undefined, faults: readonly Slowdown[]): boolean {
  if (resource === undefined || resource === 'uplink') return false;
  return faults.some(
    ({ kind, targets, startMs, endMs }) =>
      slows(kind, resource === 'link' ? 'network' : resource) &&
      spell.device.nodes.some((id) => targets.includes(id)) &&
      2 * overlapMs(spell, { startMs, endMs }) >= spell.endMs - spell.startMs,
  );
}

/** Whether a cause is a key, range or tenant seen in sampled requests, rather than a state of the device. */
export function isCausedByRequests({ kind }: HeatCause): boolean {
  return ['key', 'range', 'tenant'].includes(kind);
}

export function patternExplainsCause(pattern: KeyAccessPattern, cause: HeatCause): boolean {
  return cause.kind === (pattern.kind === 'key' ? 'key' : 'range') && keyRangesOverlap(pattern, cause);
}

/** Replaces a hot range's ends, which a node only samples, by those of the key map, so that they match the answer. */
function withKnownKeys(cause: HotspotCause, { keyMap }: PartialRecord): HotspotCause {
  if (cause.kind !== 'range') return cause;
  const range = keyMap?.patterns.find((each) => each.kind === 'range' && patternExplainsCause(each, cause));
  const { firstKey, lastKey } = range ?? cause;
  return { ...cause, firstKey, lastKey };
}
