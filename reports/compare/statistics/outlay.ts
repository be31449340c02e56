import { HARDWARE_KINDS, type Hardware, type RunRecord } from '../../../sim/record/schema.ts';
import { isMetOnEverySeed, type SloOutcome } from './failures.ts';
import type { RequirementResults } from './fitness.ts';
import type { LargeHarmGap } from './harm/gaps.ts';
import { latencyGapsUnderStress } from './harm/order.ts';
import { hasRequestLossObjective } from './survivors.ts';
import type { Trials } from './trials.ts';
import { hasUnequalTraffic } from './varied-settings.ts';
import { isFarWorseIn } from './wide-gaps.ts';

/** How many losses a variant's settings are sure to survive. */
export interface Safety {
  readonly disks: number;
  /** The same for data that was just written, which only the write quorum holds. */
  readonly disksAfterWrite: number | undefined;
  readonly metadataMembers: number | undefined;
}

const SAFETY_KINDS = ['disks', 'disksAfterWrite', 'metadataMembers'] as const;

/** What a variant's settings cost, whatever happens in a run. Older records lack the hardware. */
export interface Outlay {
  readonly variant: string;
  readonly hardware: Hardware | undefined;
  readonly safety: Safety;
}

/** A variant that needs more hardware than a rival which is enough for the objectives. */
export interface Oversized {
  readonly variant: string;
  readonly rival: string;
}

export function outlaysOf(trials: Trials): Outlay[] {
  return trials.variants.flatMap((variant) => {
    const [record] = trials.ran(variant);
    return record ? { variant, hardware: record.scenario.setup?.hardware, safety: safetyOf(record) } : [];
  });
}

function safetyOf({ scenario: { code, replication, setup }, figures }: RunRecord): Safety {
  const [dataShards = 1, parityShards = replication - 1] = code?.includes('+') ? code.split('+').map(Number) : [];
  const hasWrites = figures['putP50Ms']?.value != null;
  return {
    disks: parityShards,
    disksAfterWrite: hasWrites && setup?.writeQuorum ? setup.writeQuorum - dataShards : undefined,
    metadataMembers: setup?.hardware && Math.floor((setup.hardware.metadataMembers - 1) / 2),
  };
}

interface Gap<Kind> {
  readonly kind: Kind;
  readonly ours: number;
  readonly theirs: number;
}

function gapsBetween<Kind extends string>(
  kinds: readonly Kind[],
  amountOf: (kind: Kind) => (number | undefined)[],
): Gap<Kind>[] {
  return kinds.flatMap((kind) => {
    const [ours, theirs] = amountOf(kind);
    return ours === undefined || theirs === undefined ? [] : { kind, ours, theirs };
  });
}

/** The kinds of loss of which a variant survives fewer than a rival. */
export function safetyGivenUp(ours: Outlay, theirs: Outlay): Gap<keyof Safety>[] {
  return gapsBetween(SAFETY_KINDS, (kind) => [ours.safety[kind], theirs.safety[kind]]).filter(
    (gap) => gap.ours < gap.theirs,
  );
}

/** The kinds of hardware of which a variant needs more than a rival. */
export function extraHardware({ hardware: ours }: Outlay, { hardware: theirs }: Outlay): Gap<keyof Hardware>[] {
  if (ours === undefined || theirs === undefined) return [];
  return gapsBetween(HARDWARE_KINDS, (kind) => [ours[kind] ?? Infinity, theirs[kind] ?? Infinity]).filter(
    (gap) => gap.ours > gap.theirs,
  );
}

export function variesHardware(outlays: readonly Outlay[]): boolean {
  return new Set(outlays.map(({ hardware }) => JSON.stringify(hardware))).size > 1;
}

/**
 * Pairs each variant with the rivals that are enough for the written objectives, need less of some hardware and no
 * more of any, and are as safe. There are no prices by which one kind could be weighed against another.
 */
export function findOversized(
  trials: Trials,
  outlays: readonly Outlay[],
  { fit, isAskedInWriting }: RequirementResults,
  slos: readonly SloOutcome[],
  gaps: readonly LargeHarmGap[],
): Oversized[] {
  if (slos.length === 0 || isAskedInWriting || !variesHardware(outlays)) return [];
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
    extraHardware(lean, other).length + safetyGivenUp(lean, other).length === 0 &&
    !hasUnequalTraffic([...trials.ran(lean.variant), ...trials.ran(other.variant)]);
  const ofFit = outlays.filter(({ variant }) => fit.includes(variant));
  const enough = ofFit.filter(isEnough);
  const least = enough.filter((one) => !enough.some((other) => replaces(other, one)));
  return ofFit.flatMap((other) =>
    least.filter((lean) => replaces(lean, other)).map((lean) => ({ variant: other.variant, rival: lean.variant })),
  );
}
