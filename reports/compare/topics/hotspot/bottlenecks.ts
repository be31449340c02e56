import { mean, sum } from 'simple-statistics';
import {
  type BucketSpan,
  type HarmSpan,
  type HarmSymptomStats,
  isOperatorQuery,
  meanUtilisationOver,
  type PartialRecord,
  QUEUEING_UTILISATION,
  type ResourceRecord,
  type RunRecord,
  SATURATED_UTILISATION,
  slows,
} from '../../../../sim/record/schema.ts';
import type { HotSpan } from '../../../answer/messages/hotspot.ts';
import type { ResourcesWithOwners } from '../../../answer/messages/resources.ts';
import type { Period } from '../../../run/spells.ts';
import { groupSpells, spellsOfTrial } from './groups.ts';

/** Busy resources of one kind in a run. The answer, the page, `capacity` and `--remedies` all report these values. */

export interface BusyResources extends ResourcesWithOwners {
  readonly busyShare: number;
  /**
   * Whether these disks mostly sync. One sync serves all waiting writes, so they have headroom however busy they look.
   */
  readonly isMostlySyncing: boolean;
  /** Whether a fault has limited these links, so that faster ones would not help. */
  readonly isThrottled: boolean;
}

/** The resources of one kind that were hot together, with their mean utilisation during that time. */
export interface Bottleneck extends BusyResources {
  readonly span: HotSpan;
  /** The periods in which any of the resources was hot, on the clock of the record's series. */
  readonly periods: readonly Period[];
}

/** The bottlenecks that an answer names, and their run. */
export interface RunBottlenecks {
  readonly record: RunRecord;
  readonly bottlenecks: readonly Bottleneck[];
  /** Whether the answer's line about harmed requests already names these bottlenecks. */
  readonly isInSymptom: boolean;
}

/** A resource is named beside the busiest of its kind if it reaches this share of that one's utilisation. */
const MIN_SHARE_OF_BUSIEST = 0.7;

/** The hot resources that the requests of a record met, whatever the cause. Those with the most hot time come first. */
export function findBottlenecks(record: PartialRecord): Bottleneck[] {
  const found = groupSpells(record, spellsOfTrial(record), false).flatMap((group) => {
    const { spells, resource, role, names, owners, nodes, span, busyShare } = group;
    if (resource === undefined) return [];
    const periods = spells.flatMap(({ inTrial }) => inTrial ?? []);
    const bottleneck = { ...withLimits({ resource, role, names, owners, nodes }, record), busyShare, span, periods };
    return { ...bottleneck, hotMs: sum(spells.map(({ startMs, endMs }) => endMs - startMs)) / names.length };
  });
  return withoutSyncing(found)
    .sort((a, b) => b.hotMs * b.busyShare - a.hotMs * a.busyShare)
    .map(({ hotMs, ...bottleneck }) => bottleneck);
}

/** The busiest resources in a span, or else after warm-up, however much room they have left. */
export function findBusiestResources(record: PartialRecord, span?: HarmSpan): BusyResources | undefined {
  const found = poolsOf(record).flatMap((pool) => {
    const scored = pool.map((resource) => ({
      resource,
      score: meanUtilisationOver(resource, timeBucketRange(record, span)),
    }));
    const busy = busiestOwners(scored);
    if (busy[0] === undefined) return [];
    const { resource, role, owners } = busy[0].resource;
    const names = busy.map((each) => each.resource.owner);
    const nodes = busy.flatMap((each) => each.resource.nodes);
    const busyShare = mean(busy.map(({ score }) => score));
    return { ...withLimits({ resource, role, owners, names, nodes }, record), busyShare };
  });
  return withoutSyncing(found).sort((a, b) => b.busyShare - a.busyShare)[0];
}

/** Whether a bottleneck limits a run even if no request is known to have suffered, as in a closed loop. */
export function isSaturated({ busyShare, isMostlySyncing }: Bottleneck): boolean {
  return !isMostlySyncing && busyShare > SATURATED_UTILISATION;
}

/** Whether the requests of a symptom had to pass a bottleneck while it was full. */
export function explainsSymptom(bottleneck: Bottleneck, symptom: HarmSymptomStats, record: PartialRecord): boolean {
  // A concurrent fault is the likelier cause, unless the resource had no headroom at all.
  if (!isSaturated(bottleneck) && faultsDuring(symptom, record).length > 0) return false;
  return isFullDuring(bottleneck, symptom) && canExplainSymptom(bottleneck, symptom, record);
}

/** Whether these resources can have held up the requests of a symptom. */
export function canExplainSymptom(busy: BusyResources, symptom: HarmSymptomStats, record: PartialRecord): boolean {
  if (symptom.how === 'down' || symptom.how === 'no-space') return false;
  // Data nodes whose heartbeats metadata cannot answer go out of service.
  if (busy.role === 'metadata') return symptom.role === 'metadata' || symptom.how === 'no-replica';
  if (symptom.role === 'metadata' && (busy.role === 'gateway' || busy.role === 'data')) return false;
  const shareAt = (ids: readonly string[]) =>
    sum(symptom.nodes.map(({ id, count }) => (ids.includes(id) ? count : 0))) / symptom.requests;
  const peers = record.nodes.flatMap(({ id, role }) => (role === symptom.role ? id : []));
  const targets = new Set(faultsDuring(symptom, record).flatMap((fault) => fault.targets));
  const targeted = peers.filter((id) => targets.has(id) && !busy.nodes.includes(id));
  // If harm concentrates on a fault's targets, far beyond their share of the nodes, blame the fault instead.
  if (2 * shareAt(targeted) > 1 + targeted.length / peers.length) return false;
  if (busy.role !== 'data' || 2 * busy.names.length >= busy.owners || 2 * shareAt(busy.nodes) >= 1) return true;
  // A symptom lists only its first few nodes.
  const first = symptom.nodes.slice(0, busy.nodes.length);
  return first.length > 1 && first.every(({ id }) => busy.nodes.includes(id));
}

export function timeBucketRange({ buckets, scenario }: PartialRecord, span?: HarmSpan): BucketSpan {
  const { fromMs = scenario.warmupMs, toMs = scenario.durationMs } = span ?? {};
  return { from: Math.ceil(fromMs / buckets.widthMs), to: Math.min(buckets.count, Math.ceil(toMs / buckets.widthMs)) };
}

/** Disks that are busy with syncs count only if nothing else is busy. */
function withoutSyncing<Each extends BusyResources>(all: Each[]): Each[] {
  const others = all.filter(({ isMostlySyncing }) => !isMostlySyncing);
  return others.some(({ busyShare }) => busyShare >= QUEUEING_UTILISATION) ? others : all;
}

function faultsDuring({ fromMs, toMs }: HarmSpan, { faults }: PartialRecord) {
  return faults.filter(
    (fault) => !isOperatorQuery(fault) && fault.startMs <= toMs && (fault.endMs ?? Infinity) >= fromMs,
  );
}

/** Whether a resource was hot for most of a span of harm, or at both its ends, as with harm in bursts. */
function isFullDuring({ periods }: Bottleneck, { fromMs, toMs }: HarmSpan): boolean {
  let fullMs = 0;
  let atMs = fromMs;
  for (const { startMs, endMs } of periods.toSorted((a, b) => a.startMs - b.startMs)) {
    fullMs += Math.max(0, Math.min(toMs, endMs) - Math.max(atMs, startMs));
    atMs = Math.max(atMs, endMs);
  }
  const isFullAt = (atMs: number) => periods.some(({ startMs, endMs }) => startMs <= atMs && atMs <= endMs);
  return 2 * fullMs > toMs - fromMs || (isFullAt(fromMs) && isFullAt(toMs));
}

function poolsOf({ resources = [] }: PartialRecord): ResourceRecord[][] {
  return [...Map.groupBy(resources, ({ resource, role }) => `${resource} ${role}`).values()];
}

interface Scored {
  readonly resource: ResourceRecord;
  readonly score: number;
}

/** The resources that come near the highest score, the worst first. A link counts once, in its worse direction. */
function busiestOwners(all: readonly Scored[]): Scored[] {
  const ranked = all.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score);
  const near = ranked.filter(({ score }) => score >= MIN_SHARE_OF_BUSIEST * (ranked[0]?.score ?? 0));
  return [...Map.groupBy(near, ({ resource }) => resource.nodes[0]).values()].flatMap(([worse]) => worse ?? []);
}

/** Adds to some resources why more of them might not help. */
function withLimits(owned: ResourcesWithOwners, { faults, resources = [] }: PartialRecord) {
  const { resource, nodes } = owned;
  const throttled = faults.flatMap(({ kind, targets }) => (slows(kind, 'network') ? targets : []));
  const syncing = new Set(resources.flatMap((each) => (each.isMostlySyncing ? each.nodes : [])));
  return {
    ...owned,
    isMostlySyncing: resource === 'disk' && nodes.every((id) => syncing.has(id)),
    isThrottled: resource === 'link' && nodes.every((id) => throttled.includes(id)),
  };
}
