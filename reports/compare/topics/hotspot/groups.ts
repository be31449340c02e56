import { itemAt, meanOf, sumOf } from '../../../../sim/base/collections.ts';
import { HOT_UTILISATION, overlapMs } from '../../../../sim/record/hotspots/spells.ts';
import { type BucketSpan, type HarmSpan, isSameCause, type PartialRecord } from '../../../../sim/record/schema.ts';
import type { HotDeviceCount, HotNodeLoad, HotSpan } from '../../../answer/messages/hotspot.ts';
import { type ExplainedSpell, hotSpellsOf, type Period } from '../../../run/spells.ts';
import { placeInRun } from '../../../run/time.ts';
import { viewOf } from '../../../run/view.ts';

/** Heat or harm is reported as "on and off" if it pauses for more than this share of its span. */
export const INTERMITTENT_PAUSE_SHARE = 0.25;

/** Spells that one sentence describes. The answer's lines and the page's table both quote these values. */
export interface SpellGroup
  extends HotNodeLoad,
    Pick<ExplainedSpell, 'cause' | 'resource' | 'isOverload' | 'isInWarmUp'>,
    Pick<ExplainedSpell['device'], 'role' | 'hasData'> {
  /** The longest first. */
  readonly spells: readonly ExplainedSpell[];
  readonly resource: ExplainedSpell['resource'];
  /** The size of the devices' pool, and the ids of the nodes that use them. */
  readonly owners: number;
  readonly nodes: readonly string[];
}

/**
 * Groups a run's spells by cause, so that the replicas of a key are one group. Spells share a group only if each device
 * is hot on average over the group's whole time. The most harmful group comes first.
 */
export function groupSpells(record: PartialRecord, spells = hotSpellsOf(record), byCause = true): SpellGroup[] {
  const longestFirst = spells.toSorted((a, b) => b.to - b.from - (a.to - a.from));
  const kinds = Map.groupBy(longestFirst, ({ device, resource, isOverload, isInWarmUp }) =>
    [device.role, resource, isInWarmUp, byCause && isOverload].join(),
  );
  const groups = [...kinds.values()].flatMap((alike) => {
    const found: { span: BucketSpan; spells: ExplainedSpell[] }[] = [];
    for (const spell of alike) {
      const spanWith = ({ from, to }: BucketSpan) => ({ from: Math.min(from, spell.from), to: Math.max(to, spell.to) });
      const group = found.find(({ span, spells: others }) => {
        if (byCause && !isSameCause(others[0]?.cause, spell.cause)) return false;
        const joint = spanWith(span);
        const holds = (each: ExplainedSpell) =>
          busyShareOver(each, joint) >= Math.min(HOT_UTILISATION, each.busyShare) - 1e-9;
        return holds(spell) && (joint.to - joint.from === span.to - span.from || others.every(holds));
      });
      if (group === undefined) found.push({ span: spell, spells: [spell] });
      else Object.assign(group, { span: spanWith(group.span) }).spells.push(spell);
    }
    return found.map((each) => describeGroup(each.spells, each.span, record));
  });
  const harmOf = (group: SpellGroup) =>
    viewOf(record).measured.isWhole ? sumOf(group.spells, ({ recorded }) => recorded?.harm?.requests ?? 0) : 0;
  const hotMsOf = (group: SpellGroup) => sumOf(group.spells, ({ startMs, endMs }) => endMs - startMs);
  // One sync serves all waiting writes, so disks that are hot from syncs still have room.
  const rankOf = ({ isInWarmUp, cause }: SpellGroup) => (isInWarmUp ? 2 : Number(cause?.kind === 'syncs'));
  return groups.sort((a, b) => rankOf(a) - rankOf(b) || harmOf(b) - harmOf(a) || hotMsOf(b) - hotMsOf(a));
}

function busyShareOver({ device }: ExplainedSpell, { from, to }: BucketSpan): number {
  return meanOf(device.busy.slice(from, to)) ?? 0;
}

function describeGroup(spells: readonly ExplainedSpell[], buckets: BucketSpan, record: PartialRecord): SpellGroup {
  const { cause, resource, isOverload, isInWarmUp, device, flows } = itemAt(spells, 0);
  const ofDevices = [...Map.groupBy(spells, (spell) => spell.device).values()].map((own) => itemAt(own, 0));
  const span = spanOfPeriods(spells);
  return {
    spells,
    cause,
    resource,
    isOverload,
    isInWarmUp,
    role: device.role,
    hasData: device.hasData,
    names: ofDevices.map((spell) => spell.device.name),
    owners: device.poolSize,
    nodes: ofDevices.flatMap((spell) => spell.device.nodes),
    span: flows ? { ...span, isOfFlows: true } : placeInRun(span, record),
    busyShare: meanOf(ofDevices.map((spell) => busyShareOver(spell, buckets))) ?? 0,
  };
}

/** The spells that the requests of the record met: those after warm-up, and in a long run those at its window. */
export function spellsOfTrial(record: PartialRecord): ExplainedSpell[] {
  return hotSpellsOf(record).filter(({ inTrial, isInWarmUp }) => inTrial !== undefined && !isInWarmUp);
}

/** The hotspots of data nodes that the requests of the record met. */
export function groupHotspots(record: PartialRecord): SpellGroup[] {
  return groupSpells(
    record,
    spellsOfTrial(record).filter(({ device, isOverload }) => device.hasData && !isOverload),
  );
}

export function hotDevicesOf(groups: readonly SpellGroup[]): HotDeviceCount {
  const count = new Set(groups.flatMap(({ spells }) => spells.map(({ device }) => device.id))).size;
  return { count, areDisks: groups.every(({ resource }) => resource === 'disk') };
}

/** The devices that only the other groups have. Undefined if those groups add neither a device nor a time. */
export function otherHeatOf(told: SpellGroup, others: readonly SpellGroup[]): HotDeviceCount | undefined {
  const all = hotDevicesOf([told, ...others]);
  const count = all.count - hotDevicesOf([told]).count;
  const isAtOtherTime = (spell: ExplainedSpell) => told.spells.every((own) => overlapMs(own, spell) === 0);
  return count > 0 || others.some(({ spells }) => spells.some(isAtOtherTime)) ? { ...all, count } : undefined;
}

export function spanOfPeriods(periods: readonly Period[]): HotSpan {
  const ordered = periods.toSorted((a, b) => a.startMs - b.startMs);
  const startMs = ordered[0]?.startMs ?? 0;
  let endMs = startMs;
  let pausedMs = 0;
  for (const period of ordered) {
    pausedMs += Math.max(0, period.startMs - endMs);
    endMs = Math.max(endMs, period.endMs);
  }
  return { startMs, endMs, ...(pausedMs > INTERMITTENT_PAUSE_SHARE * (endMs - startMs) && { hasPause: true }) };
}

/** Whether a node was hot for at least half of a span of harm. Only then is the harm put down to the heat. */
export function isMostlyHotDuring(spells: readonly ExplainedSpell[], node: string, { fromMs, toMs }: HarmSpan) {
  const hotMs = sumOf(spells, ({ device, inTrial }) =>
    inTrial && device.nodes.includes(node) ? overlapMs(inTrial, { startMs: fromMs, endMs: toMs }) : 0,
  );
  return 2 * hotMs >= Math.max(1, toMs - fromMs);
}
