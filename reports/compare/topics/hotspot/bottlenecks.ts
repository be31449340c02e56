import { mean, sum } from 'simple-statistics';
import { groupBy } from '../../../../sim/base/collections.ts';
import {
  type BucketSpan,
  type HarmSpan,
  type HarmSymptomStats,
  HIGH_UTILISATION,
  isOperatorQuery,
  meanUtilisationOver,
  nonZeroSpans,
  type PartialRecord,
  QUEUEING_UTILISATION,
  type ResourceRecord,
  type RunRecord,
  SATURATED_UTILISATION,
  slows,
} from '../../../../sim/record/schema.ts';
import type { HotSpan } from '../../../answer/messages/hotspot.ts';
import type { ResourcesWithOwners } from '../../../answer/messages/resources.ts';
import { spanOfEpisodes } from './groups.ts';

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

/** The resources of one kind that were saturated after warm-up, with their mean utilisation during that time. */
export interface Bottleneck extends BusyResources {
  readonly span: HotSpan;
  /** The periods in which any of the resources was saturated. */
  readonly periods: readonly HotSpan[];
  /** The mean time for which each resource was saturated. */
  readonly fullMs: number;
}

/** The bottlenecks that an answer names, and their run. */
export interface RunBottlenecks {
  readonly record: RunRecord;
  readonly bottlenecks: readonly Bottleneck[];
  /** Whether the answer's line about harmed requests already names these bottlenecks. */
  readonly isInSymptom: boolean;
}

/** A bottleneck must be saturated for this long, or for half the measured time if that is shorter. */
const MIN_FULL_MS = 1_000;
/**
 * A node is named beside the worst of its kind if it reaches this share of that one's saturated time or utilisation.
 */
const MIN_SHARE_OF_WORST = { time: 0.5, busy: 0.7 };

/** Finds the saturated resources of a run, those with the most busy time first. */
export function findBottlenecks(record: PartialRecord): Bottleneck[] {
  const { buckets, scenario } = record;
  const measured = timeBucketRange(record);
  const length = Math.ceil(windowMs(record) / buckets.widthMs);
  const timeOf = ({ from, to }: BucketSpan) => ({
    startMs: from * buckets.widthMs,
    endMs: Math.min(scenario.durationMs, to * buckets.widthMs),
  });
  const found = poolsOf(record).flatMap((pool) => {
    const marked = pool.map((resource) => {
      const marks = markFullBuckets(resource, measured, length);
      return { resource, marks, score: sum(marks) };
    });
    const full = worstOwners(marked, MIN_SHARE_OF_WORST.time);
    const [first] = full;
    if (first === undefined) return [];
    const periods = nonZeroSpans(first.marks.map((_, i) => Number(full.some(({ marks }) => marks[i])))).map(timeOf);
    return {
      ...ownersOf(first.resource, full, record),
      busyShare: mean(full.flatMap(({ resource, marks }) => resource.utilisation.filter((_, i) => marks[i]))),
      span: spanOfEpisodes(periods, scenario.durationMs),
      periods,
      fullMs: mean(full.map(({ score }) => score)) * buckets.widthMs,
    };
  });
  return withoutSyncing(found).sort((a, b) => b.fullMs * b.busyShare - a.fullMs * a.busyShare);
}

/** Finds the bottlenecks that harmed requests or lasted for a long time. */
export function findNotableBottlenecks(record: PartialRecord): Bottleneck[] {
  const symptoms = (record.harmed ?? []).flatMap(({ causes }) => causes);
  return findBottlenecks(record).filter(
    (each) => isSustainedBottleneck(each, record) || symptoms.some((symptom) => explainsSymptom(each, symptom, record)),
  );
}

/** The busiest resources in a span, or else after warm-up, however much room they have left. */
export function findBusiestResources(record: PartialRecord, span?: HarmSpan): BusyResources | undefined {
  const found = poolsOf(record).flatMap((pool) => {
    const scored = pool.map((resource) => ({
      resource,
      score: meanUtilisationOver(resource, timeBucketRange(record, span)),
    }));
    const busy = worstOwners(scored, MIN_SHARE_OF_WORST.busy);
    return busy[0]
      ? { ...ownersOf(busy[0].resource, busy, record), busyShare: mean(busy.map(({ score }) => score)) }
      : [];
  });
  return withoutSyncing(found).sort((a, b) => b.busyShare - a.busyShare)[0];
}

/** Whether a bottleneck limits a run even if no request is known to have suffered, as in a closed loop. */
export function isSustainedBottleneck(
  { busyShare, fullMs, isMostlySyncing }: Bottleneck,
  record: PartialRecord,
): boolean {
  return !isMostlySyncing && busyShare > SATURATED_UTILISATION && fullMs >= 1.5 * windowMs(record);
}

/** Whether the requests of a symptom had to pass a bottleneck while it was full. */
export function explainsSymptom(bottleneck: Bottleneck, symptom: HarmSymptomStats, record: PartialRecord): boolean {
  // A concurrent fault is the likelier cause, unless the resource had no headroom at all.
  const hasRoom = bottleneck.isMostlySyncing || bottleneck.busyShare <= SATURATED_UTILISATION;
  if (hasRoom && faultsDuring(symptom, record).length > 0) return false;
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

function windowMs({ scenario: { durationMs, warmupMs } }: PartialRecord): number {
  return Math.min(MIN_FULL_MS, (durationMs - warmupMs) / 2);
}

/** Whether a resource was saturated for most of a span of harm, or at both its ends, as with harm in bursts. */
function isFullDuring({ periods }: Bottleneck, { fromMs, toMs }: HarmSpan): boolean {
  const fullMs = sum(
    periods.map(({ startMs, endMs }) => Math.max(0, Math.min(toMs, endMs) - Math.max(fromMs, startMs))),
  );
  const isFullAt = (atMs: number) => periods.some(({ startMs, endMs }) => startMs <= atMs && atMs <= endMs);
  return 2 * fullMs > toMs - fromMs || (isFullAt(fromMs) && isFullAt(toMs));
}

function poolsOf({ resources = [] }: PartialRecord): ResourceRecord[][] {
  return [...groupBy(resources, ({ resource, role }) => `${resource} ${role}`).values()];
}

/**
 * Marks the time buckets of each window of this length in which a resource was saturated, except idle ones at its ends.
 */
function markFullBuckets({ utilisation }: ResourceRecord, { from, to }: BucketSpan, length: number): number[] {
  const marks = utilisation.map(() => 0);
  const isFull = (share: number) => share >= HIGH_UTILISATION;
  let total = 0;
  for (let last = from; last < to; last++) {
    const first = last - length + 1;
    total += (utilisation[last] ?? 0) - (first > from ? (utilisation[first - 1] ?? 0) : 0);
    if (first < from || !isFull(total / length)) continue;
    const window = utilisation.slice(first, last + 1);
    marks.fill(1, first + window.findIndex(isFull), first + window.findLastIndex(isFull) + 1);
  }
  return marks;
}

interface Scored {
  readonly resource: ResourceRecord;
  readonly score: number;
}

/** The resources that come near the highest score, the worst first. A link counts once, in its worse direction. */
function worstOwners<Each extends Scored>(all: readonly Each[], minShare: number): Each[] {
  const ranked = all.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score);
  const near = ranked.filter(({ score }) => score >= minShare * (ranked[0]?.score ?? 0));
  return [...groupBy(near, ({ resource }) => resource.nodes[0]).values()].flatMap(([worse]) => worse ?? []);
}

function ownersOf({ resource, role, owners }: ResourceRecord, chosen: readonly Scored[], { faults }: PartialRecord) {
  const nodes = chosen.flatMap((each) => each.resource.nodes);
  const throttled = faults.flatMap(({ kind, targets }) => (slows(kind, 'network') ? targets : []));
  return {
    resource,
    role,
    owners,
    names: chosen.map((each) => each.resource.owner),
    nodes,
    isMostlySyncing: chosen.every((each) => each.resource.isMostlySyncing),
    isThrottled: resource === 'link' && nodes.every((id) => throttled.includes(id)),
  };
}
