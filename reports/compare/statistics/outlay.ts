import { HARDWARE_KINDS, type Hardware, type RunRecord } from '../../../sim/record/schema.ts';
import { isMetOnEverySeed, type SloOutcome } from './failures.ts';
import type { RequirementResults } from './fitness.ts';
import type { LargeHarmGap } from './harm/gaps.ts';
import { latencyGapsUnderStress } from './harm/order.ts';
import { overheadOf } from './space.ts';
import { hasRequestLossObjective } from './survivors.ts';
import type { Trials } from './trials.ts';
import { hasUnequalTraffic, variesFaults } from './varied-settings.ts';
import { isFarWorseIn } from './wide-gaps.ts';

/** How many losses a variant's settings are sure to survive. */
export interface Safety {
  readonly disks: number;
  /** The same for data that was just written, which only the write quorum holds. */
  readonly disksAfterWrite: number | undefined;
  readonly metadataMembers: number | undefined;
  readonly zones: number;
  readonly racks: number;
}

const SAFETY_KINDS = ['disks', 'disksAfterWrite', 'metadataMembers', 'zones', 'racks'] as const;

/** What a variant's settings cost, whatever happens in a run. Older records lack the hardware. */
export interface Outlay {
  readonly variant: string;
  readonly hardware: Hardware | undefined;
  readonly safety: Safety;
}

/** A variant whose outlay rules it out, and the rival that meets the objectives with a better one. */
export interface Outdone {
  readonly variant: string;
  readonly rival: string;
  /** It needs more hardware than the rival, or saves hardware and gives up safety. */
  readonly by: 'hardware' | 'safety';
}

export function outlaysOf(trials: Trials): Outlay[] {
  return trials.variants.flatMap((variant) => {
    const [record] = trials.ran(variant);
    return record ? { variant, hardware: record.scenario.setup?.hardware, safety: safetyOf(record) } : [];
  });
}

function safetyOf({ scenario: { code, replication, setup }, figures, nodes }: RunRecord): Safety {
  const [dataShards = 1, parityShards = replication - 1] = code?.includes('+') ? code.split('+').map(Number) : [];
  const hasWrites = figures['putP50Ms']?.value != null;
  const survived = (domainOf: (node: RunRecord['nodes'][number]) => string) =>
    domainsSurvived(new Set(nodes.filter(({ role }) => role === 'data').map(domainOf)).size, dataShards, parityShards);
  return {
    disks: parityShards,
    disksAfterWrite: hasWrites && setup?.writeQuorum ? setup.writeQuorum - dataShards : undefined,
    metadataMembers: setup?.hardware && Math.floor((setup.hardware.metadataMembers - 1) / 2),
    zones: survived(({ zone }) => zone),
    racks: survived(({ zone, rack }) => `${zone}/${rack}`),
  };
}

/** So many domains may be lost, if a partition's shards are spread evenly over all. */
function domainsSurvived(domains: number, dataShards: number, parityShards: number): number {
  const width = dataShards + parityShards;
  const shardsIn = (fullest: number) => fullest * Math.floor(width / domains) + Math.min(fullest, width % domains);
  let lost = 0;
  while (lost < domains && shardsIn(lost + 1) <= parityShards) lost++;
  return lost;
}

interface Gap<Kind> {
  readonly kind: Kind;
  readonly ours: number;
  readonly theirs: number;
}

/** The kinds of loss of which a variant survives fewer than a rival. */
export function safetyGivenUp({ safety }: Outlay, rival: Outlay): Gap<keyof Safety>[] {
  return SAFETY_KINDS.flatMap((kind) => {
    const ours = safety[kind];
    const theirs = rival.safety[kind];
    return ours !== undefined && theirs !== undefined && ours < theirs ? { kind, ours, theirs } : [];
  });
}

/**
 * The kinds of hardware of which a variant needs more than a rival. Unequal data nodes are compared in order of size,
 * so a part of a cluster never needs more than the whole.
 */
export function extraHardware({ hardware }: Outlay, rival: Outlay): Gap<keyof Hardware>[] {
  return HARDWARE_KINDS.flatMap((kind) => {
    const [ours = [], theirs = []] = [hardware, rival.hardware].map((each) => (each ? amountsOf(each[kind]) : []));
    const gaps = ours.map((amount, rank) => ({ kind, ours: amount, theirs: theirs[rank] ?? Infinity }));
    return gaps.find((gap) => gap.ours > gap.theirs) ?? [];
  });
}

function amountsOf(recorded: Hardware[keyof Hardware] = Infinity): number[] {
  return typeof recorded === 'number' ? [recorded] : recorded.flatMap(([amount, nodes]) => Array(nodes).fill(amount));
}

export function variesHardware(outlays: readonly Outlay[]): boolean {
  return new Set(outlays.map(({ hardware }) => JSON.stringify(hardware))).size > 1;
}

/** Whether the runs get the same traffic, store as much for a byte of data, and meet the same faults besides joins. */
function doSameJob(records: readonly RunRecord[]): boolean {
  // A fault that all variants share may hit more nodes in a larger cluster, and is still the same job.
  const hasOwnFaults = variesFaults(records);
  const faults = records.map((record) => (hasOwnFaults ? faultsBesideJoins(record) : []));
  // Only a description has a fault's strength and length, but it would also count the nodes that have joined.
  const areDescribedAlike = faults.flat().every(({ hitsJoined }) => !hitsJoined);
  const jobs = records.map((record, i) => {
    const own = faults[i]?.map(({ key, description }) => key + (areDescribedAlike ? description : ''));
    return String([overheadOf(record), own?.sort()]);
  });
  return new Set(jobs).size <= 1 && !hasUnequalTraffic(records);
}

/** A fault's key has its kind and time, and how many of the first nodes it hits. Which ones may be chance. */
function faultsBesideJoins({ faults, longRun }: RunRecord) {
  const all =
    longRun?.events.flatMap(({ atMs, what, fault }) => (fault ? { ...fault, startMs: atMs, line: what } : [])) ??
    faults;
  const joins = all.filter(({ kind }) => kind === 'add-nodes');
  const added = new Set(joins.flatMap(({ targets }) => targets));
  return all
    .filter((fault) => !joins.includes(fault))
    .map(({ kind, startMs, targets, line }) => ({
      key: `${kind} ${startMs} ${targets.filter((id) => !added.has(id)).length}`,
      description: targets.reduce((text, id) => text.replace(id, ''), line),
      hitsJoined: targets.some((id) => added.has(id)),
    }));
}

/**
 * Pairs each variant with the rivals that are enough for the written objectives and have a better outlay: as safe with
 * less of some hardware and no more of any, or safer for their extra hardware. There are no prices by which one kind
 * could be weighed against another. Among variants that do different jobs, hardware is only a price.
 */
export function findOutdone(
  trials: Trials,
  outlays: readonly Outlay[],
  { fit, isAskedInWriting }: RequirementResults,
  slos: readonly SloOutcome[],
  gaps: readonly LargeHarmGap[],
): Outdone[] {
  if (slos.length === 0 || isAskedInWriting || !variesHardware(outlays)) return [];
  if (!doSameJob(fit.flatMap((variant) => trials.ran(variant).slice(0, 1)))) return [];
  const availabilityOf = (variant: string) => trials.of(variant).map((run) => run?.figures['availability']?.value);
  const failsFarMore = (variant: string, rival: string) =>
    isFarWorseIn('availability', availabilityOf(variant), availabilityOf(rival)) ||
    gaps.some(({ step, better, worse }) => ['outage', 'lost'].includes(step) && better === rival && worse === variant);
  const isEnough = ({ variant }: Outlay) =>
    !trials.dropped.includes(variant) &&
    slos.every((slo) => slo.variant !== variant || isMetOnEverySeed(slo)) &&
    latencyGapsUnderStress(gaps).every(({ worse }) => worse !== variant) &&
    (hasRequestLossObjective('availability', slos) || !fit.some((rival) => failsFarMore(variant, rival)));
  const replaces = (lean: Outlay, other: Outlay) =>
    extraHardware(other, lean).length > 0 &&
    extraHardware(lean, other).length + safetyGivenUp(lean, other).length === 0;
  const ofFit = outlays.filter(({ variant }) => fit.includes(variant));
  const enough = ofFit.filter(isEnough);
  const least = enough.filter((one) => !enough.some((other) => replaces(other, one)));
  const isWorthMore = (safe: Outlay, lean: Outlay) =>
    extraHardware(safe, lean).length > 0 &&
    safetyGivenUp(lean, safe).length > 0 &&
    safetyGivenUp(safe, lean).length === 0;
  return ofFit.flatMap((ours) => {
    const against = (by: Outdone['by'], rivals: readonly Outlay[]) =>
      rivals.map((rival) => ({ variant: ours.variant, rival: rival.variant, by }));
    return [
      ...against(
        'hardware',
        least.filter((lean) => replaces(lean, ours)),
      ),
      ...against(
        'safety',
        least.filter((safe) => isWorthMore(safe, ours)),
      ),
    ];
  });
}
