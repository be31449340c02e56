import { itemAt, sumOf } from '../../../../sim/base/collections.ts';
import type { Resource } from '../../../../sim/notices/resources.ts';
import { findPeak, HOT_UTILISATION, hotBucketCount } from '../../../../sim/record/hotspots/spells.ts';
import { isSameCause, ResourcesByNode, type RunRecord } from '../../../../sim/record/schema.ts';
import { defineFindings, type Finding, type TrialLabel } from '../../../answer/findings.ts';
import { type Clock, countWithNoun, formatMs, formatPercent, formatTimeOn, shorten } from '../../../answer/format.ts';
import { describeCause, describeUtilisation } from '../../../answer/messages/hotspot.ts';
import { nameNodeResources } from '../../../answer/messages/resources.ts';
import { hotSpellsOf } from '../../../run/spells.ts';
import { viewOf } from '../../../run/view.ts';
import { type DecidedComparison, trialLabelOf } from '../topic.ts';
import { groupSpells, hotDevicesOf, type SpellGroup } from './groups.ts';

/** The device with the highest mean utilisation over the time that would have made it hot. */
export interface BusiestDevice {
  readonly name: string;
  readonly resource: Resource | undefined;
  readonly busyShare: number;
  readonly atMs: number;
  readonly forMs: number;
  readonly clock: Clock;
  /** Whether something was hot during the warm-up, which does not count. */
  readonly wasWarmUpHot: boolean;
}

const finding = defineFindings({
  spells: {
    label: 'where',
    section: 'hotspots',
    format: ({ group, alike, trial }: { group: SpellGroup; alike: readonly SpellGroup[]; trial: TrialLabel }) => {
      const { names, resource, cause, isOverload } = group;
      const why = cause ? ` from ${describeCause(cause, resource)}` : '';
      const state = `${isOverload ? 'overloaded' : 'hot'}${why}`;
      if (hotDevicesOf(alike).count > names.length)
        return [`${countDevices(alike)} are ${state}, ${describeLongestHeat(alike)}`, trial];
      const again = alike.length > 1 ? ', and at other times' : '';
      const subject = `${nameNodeResources(names, resource)} ${names.length === 1 ? 'is' : 'are'}`;
      return [`${subject} ${state}: ${describeUtilisation(group)}${again}`, trial];
    },
  },
  'some-spells': {
    label: 'where',
    section: 'hotspots',
    format: ({ groups, trial }: { groups: readonly SpellGroup[]; trial: TrialLabel }) => [
      `${countDevices(groups)} ${hotDevicesOf(groups).count === 1 ? 'gets' : 'get'} hot on evenkeel’s own placement`,
      trial,
    ],
  },
  busiest: {
    label: 'where',
    section: 'load',
    format: ({ trial, ...busiest }: BusiestDevice & { trial: TrialLabel }) => [describeBusiest(busiest), trial],
  },
});

function countDevices(groups: readonly SpellGroup[]): string {
  const { count, areDisks } = hotDevicesOf(groups);
  return countWithNoun(count, areDisks ? 'disk' : 'device');
}

/** Devices that are hot at different times have no common span, so the one that is hot longest stands for them. */
function describeLongestHeat(groups: readonly SpellGroup[]): string {
  const spells = groups.flatMap((group) => group.spells);
  const times = Array.from(
    Map.groupBy(spells, ({ device }) => device),
    ([{ name }, own]) => ({ name, isOnce: own.length === 1, ms: sumOf(own, ({ startMs, endMs }) => endMs - startMs) }),
  );
  const { name, isOnce, ms } = itemAt(
    times.sort((a, b) => b.ms - a.ms),
    0,
  );
  return `for up to ${formatMs(ms)}${isOnce ? '' : ' in all'} (${shorten(name, 24)})`;
}

export function describeBusiest(busiest: BusiestDevice): string {
  const { name, resource, busyShare, atMs, forMs, clock, wasWarmUpHot } = busiest;
  return (
    `${wasWarmUpHot ? 'after warm-up, ' : ''}no device averages ${formatPercent(HOT_UTILISATION)} utilisation over ` +
    `${formatMs(forMs)}; the busiest is ${nameNodeResources([name], resource)}, ` +
    `with ${formatPercent(busyShare)} from ${formatTimeOn(clock, atMs)}`
  );
}

/** What gets hot under the leading variant. If nothing does, an only variant's answer names its busiest device. */
export function findFirstHeat(compared: DecidedComparison): Finding[] {
  const { comparison, records, scorecard, decision, seed } = compared;
  const [variant = scorecard.baseline] = decision.front?.leaders ?? decision.leaders;
  const record = records.find((each) => each.variant.name === variant && each.seed === seed);
  if (record === undefined || comparison.backends !== undefined || comparison.sweep !== undefined) return [];
  const { loads, moves } = viewOf(record);
  // An older long run has only its window.
  if (loads.clock === 'window') return [];
  const [group, ...others] = groupSpells(record).filter(({ isInWarmUp }) => !isInWarmUp);
  const isAlone = scorecard.variants.length === 1;
  const trial = trialLabelOf(scorecard, variant, seed);
  // Another store would put the load on other disks than those that the run could name.
  const { isSubstitute } = moves;
  if (group && isSubstitute) return [finding('some-spells', { groups: [group, ...others], trial })];
  if (group) {
    const isAlike = ({ role, resource, isOverload, cause }: SpellGroup) =>
      role === group.role &&
      resource === group.resource &&
      isOverload === group.isOverload &&
      isSameCause(cause, group.cause);
    return [finding('spells', { group, alike: [group, ...others.filter(isAlike)], trial })];
  }
  const busiest = isAlone && !isSubstitute ? findBusiestDevice(record) : undefined;
  return busiest ? [finding('busiest', { ...busiest, trial })] : [];
}

/** Undefined if all devices were idle after warm-up. */
export function findBusiestDevice(record: RunRecord): BusiestDevice | undefined {
  const { loads } = viewOf(record);
  const isModelled = loads.clock === 'run';
  const length = hotBucketCount(loads);
  const first = isModelled ? 0 : Math.ceil(record.scenario.warmupMs / loads.widthMs);
  const [most] = loads.devices
    .map((device) => ({ device, ...findPeak(device.busy.slice(first), length) }))
    .sort((a, b) => b.mean - a.mean);
  if (most === undefined || most.mean < 0.01) return undefined;
  const { device, mean } = most;
  const span = { from: first + most.from, to: first + most.from + length };
  const resources = new ResourcesByNode(record.resources);
  const shareOf = (resource: Resource) => resources.busyShare(device.nodes, resource, span);
  const own = !isModelled && shareOf('cpu') > shareOf('disk') ? 'cpu' : 'disk';
  return {
    name: device.name,
    resource: device.kind === 'node' ? (isModelled || record.resources ? own : undefined) : device.kind,
    // Rounding must not make it look hot.
    busyShare: Math.floor(100 * mean + 1e-6) / 100,
    atMs: span.from * loads.widthMs,
    forMs: length * loads.widthMs,
    wasWarmUpHot: hotSpellsOf(record).some(({ isInWarmUp }) => isInWarmUp),
    clock: loads.clock,
  };
}
