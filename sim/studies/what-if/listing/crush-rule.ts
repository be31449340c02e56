import { quantile } from 'simple-statistics';
import { parseCode } from '../../../algorithms/codes/code.ts';
import { itemAt, sumOf } from '../../../base/collections.ts';
import { noticeIf } from '../../../input/notices.ts';
import { type Notice, notice } from '../../../notices/notice.ts';
import { levelsKeptApart, pgsOn, widestDomains } from '../../../topology/ceph/failure-domains.ts';
import { type Device, storedOn } from '../../../topology/device.ts';
import type { Topology } from '../../../topology/read.ts';
import { likePeers } from '../../../topology/state.ts';
import { type Level, SYSTEMS } from '../../../topology/systems.ts';
import { countDomains, resolveChanges } from '../listed-changes.ts';
import type { WhatIfQuestion } from '../question.ts';

/** CRUSH alone leaves two disks about one standard deviation apart. Only a balancer keeps them within this share. */
const MAX_BALANCED_GAP = 0.4;
/** Ceph's target, for a listing that counts no PGs. */
const USUAL_PGS_PER_DISK = 100;
/** A disk with less than this share of the usual data for its weight is still filling. */
const MAX_FILLING_SHARE = 0.5;
/** Where data is known to be missing, a smaller shortfall is sign enough. */
const MAX_REPLACEMENT_SHARE = 0.75;

/** Drops the levels of Ceph's tree that its used bytes show not to be kept apart. */
export function withProvenLevels(topology: Topology, question: WhatIfQuestion): Topology {
  const { system, devices, notices } = topology;
  if (system.name !== SYSTEMS.ceph.name) return topology;
  const copies = copiesOf(topology, question);
  const levels = levelsKeptApart(devices, copies);
  const level = system.levels.find((each) => !levels.includes(each));
  if (level === undefined) return topology;
  const found = notice('level-not-kept-apart', 'decisive', { level, copies });
  return { ...topology, system: { ...system, levels }, notices: [...notices, found] };
}

/**
 * Gives Ceph's tree its rule: CRUSH scatters the shards of disks that leave, and the others keep theirs. New and
 * reweighted disks first get their share by weight. So do filling ones at best, or if the tree shows a balancer at
 * work. That balancer levels all disks, unless some leave.
 *
 * A long run answers where uneven disks must only follow new weights, unless it would be wrong: it would put two copies
 * on one of too few hosts, and spread the data of a replaced disk over its neighbours.
 */
export function withCrushRule(topology: Topology, question: WhatIfQuestion, isAtBest: boolean): Topology {
  const { system, devices } = topology;
  if (system.name !== SYSTEMS.ceph.name) return topology;
  const { add, balance, reweight = [], stored } = question;
  const pgBytes = pgBytesOf(topology, question);
  const isEven = endsEven(topology, question, isAtBest);
  const copies = copiesOf(topology, question);
  const domains = widestDomains(devices, system.levels, copies);
  const replaced = domains.filter((domain) => replacementsIn(domain).length > 0).flat();
  const { listed, remaining } = countDomains('host', topology, question);
  const hasNewWeights = Boolean(add ?? balance) || reweight.some(({ factor }) => factor !== 0 && factor !== 1);
  const leaving = balance
    ? []
    : leavingOf(topology, question).filter((disk) => !(disk.isRemoved && replaced.includes(disk)));
  const hasRule = isEven || replaced.length > 0 || (stored === undefined && (leaving.length > 0 || !hasNewWeights));
  if (!(remaining < copies ? listed >= copies : hasRule)) return topology;
  const followsWeights = hasNewWeights || replaced.length > 0 || (isEven && isFilling(topology, isAtBest));
  const isLevelled = Boolean(balance) || (isEven && (leaving.length === 0 || isAtBest));
  const keepsShares = (followsWeights || remaining < copies) && !isLevelled && stored === undefined;
  const weights = new Map(keepsShares ? (domains.length > copies ? [devices] : domains).flatMap(weightsByUse) : []);
  const crush = {
    followsWeights,
    out: leaving.flatMap(({ name, hasZeroCrushWeight }) => (hasZeroCrushWeight ? [] : name)),
    zeroWeight: leaving.flatMap(({ name, hasZeroCrushWeight }) => (hasZeroCrushWeight ? name : [])),
  };
  return {
    ...topology,
    system: { ...system, balancing: { kind: 'weight-then-spread', overload: Infinity, crush } },
    devices: devices.map((device) => ({
      ...device,
      weight: weights.get(device) ?? device.weight,
      // The PGs of different pools differ in size, and a disk that is down lists none.
      assigned: pgBytes ? Math.round(storedOn(device) / pgBytes) : 0,
    })),
  };
}

/** What the rule assumes. */
export function crushRuleNotices(topology: Topology, question: WhatIfQuestion): readonly Notice[] {
  const { balancing } = withCrushRule(topology, question, false).system;
  const crush = balancing?.kind === 'weight-then-spread' ? balancing.crush : undefined;
  const { followsWeights = false, out = [], zeroWeight = [] } = crush ?? {};
  const isScattered = out.length + zeroWeight.length > 0;
  const isEven = (!isScattered && endsEven(topology, question, false)) || question.balance !== undefined;
  return [
    ...(followsWeights ? [notice(isEven ? 'evenly-spread' : 'shares-kept', 'decisive', {})] : []),
    ...noticeIf(isScattered, 'crush-scatters', {}),
  ];
}

/** Whether some disks hold so little that they are still filling. At best, that is whatever no balancer would leave. */
export function isFilling({ devices }: Topology, isAtBest: boolean): boolean {
  const serving = devices.filter(isServing);
  const share = isAtBest && isBalanced(serving) ? 1 - scatterOf(serving) : MAX_FILLING_SHARE;
  return emptierThan(share, serving).length > 0;
}

function leavingOf(topology: Topology, question: WhatIfQuestion): readonly Device[] {
  const { devices, factors, lostDevices } = resolveChanges(topology.devices, question, topology);
  return devices.filter((disk) => factors.get(disk) === 0 || lostDevices.has(disk));
}

/** The level whose remaining domains must each take more copies than before, which a CRUSH rule may forbid. */
export function crowdedLevel(topology: Topology, question: WhatIfQuestion): Level | undefined {
  if (topology.system.name !== SYSTEMS.ceph.name) return undefined;
  const copiesIn = (domains: number) => Math.ceil(copiesOf(topology, question) / domains);
  return levelsAboveHosts(topology, question).find(({ listed, remaining }) => copiesIn(remaining) > copiesIn(listed))
    ?.level;
}

/**
 * The level above hosts that is assumed to be kept apart, if disks of several hosts are lost. The tree does not show
 * the CRUSH rule, and Ceph's default keeps only hosts apart.
 */
export function assumedLevel(topology: Topology, question: WhatIfQuestion): Level | undefined {
  if (topology.system.name !== SYSTEMS.ceph.name) return undefined;
  const { lostDevices } = resolveChanges(topology.devices, question, topology);
  const lostHosts = new Set(Array.from(lostDevices, ({ host }) => host));
  return lostHosts.size > 1 ? levelsAboveHosts(topology, question).at(-1)?.level : undefined;
}

function levelsAboveHosts(topology: Topology, question: WhatIfQuestion) {
  return topology.system.levels
    .map((level) => ({ level, ...countDomains(level, topology, question) }))
    .filter(({ level, listed }) => level !== 'host' && listed > 1);
}

/** Whether Ceph's default of three copies stands in for a redundancy that neither file nor user has stated. */
export function isCodeAssumed({ system, settings }: Topology, { code }: WhatIfQuestion): boolean {
  return system.name === SYSTEMS.ceph.name && (code ?? settings.replication) === undefined;
}

export function copiesOf({ settings }: Topology, { code }: WhatIfQuestion): number {
  return parseCode(code ?? settings.replication ?? '')?.width ?? 3;
}

/** The mean size of a PG's shard; undefined if the bytes are stated. */
function pgBytesOf({ devices }: Topology, { stored }: WhatIfQuestion): number | undefined {
  const serving = devices.filter(isServing);
  const pgs = pgsOn(serving) || USUAL_PGS_PER_DISK * serving.length;
  return stored === undefined && pgs > 0 ? sumOf(serving, storedOn) / pgs : undefined;
}

function endsEven(topology: Topology, question: WhatIfQuestion, isAtBest: boolean): boolean {
  if (!pgBytesOf(topology, question) || pgsOn(topology.devices) === 0) return false;
  const serving = topology.devices.filter(isServing);
  return isBalanced(serving) || (isAtBest && isFilling(topology, true));
}

/** The new disks of a failure domain that lacks the data of a removed one. */
function replacementsIn(domain: readonly Device[]): readonly Device[] {
  return domain.some(({ isRemoved }) => isRemoved) ? emptierThan(MAX_REPLACEMENT_SHARE, domain.filter(isServing)) : [];
}

/** The weights for which the settled disks of a failure domain would get just the data that they have. */
function weightsByUse(domain: readonly Device[]): [Device, number][] {
  const serving = domain.filter(isServing);
  const filling = new Set([...replacementsIn(domain), ...emptierThan(MAX_FILLING_SHARE, serving)]);
  const settled = serving.filter((disk) => !filling.has(disk) && storedOn(disk) > 0);
  return settled.map((disk) => [disk, likePeers(disk, settled, 'weight', 'storedBytes')]);
}

/** Compares neighbours in the listing, since a repair or a new host shifts whole groups of disks. */
function isBalanced(disks: readonly Device[]): boolean {
  const fills = disks.map(bytesPerWeight).filter((fill) => fill > 0);
  const gaps = fills.slice(1).map((fill, i) => Math.abs(1 - fill / itemAt(fills, i)));
  const usualGap = gaps.sort((a, b) => a - b)[(gaps.length - 1) >> 1] ?? Infinity;
  return usualGap < MAX_BALANCED_GAP * scatterOf(disks);
}

/** The standard deviation that CRUSH alone gives a disk's data, as a share of its mean. */
function scatterOf(disks: readonly Device[]): number {
  return Math.sqrt(disks.filter(storedOn).length / pgsOn(disks));
}

/** The disks with less than this share of the usual data for their weight. */
function emptierThan(share: number, disks: readonly Device[]): readonly Device[] {
  const usual = disks.length > 0 ? quantile(disks.map(bytesPerWeight), 0.75) : 0;
  return disks.filter((disk) => bytesPerWeight(disk) < share * usual);
}

function isServing({ targetState }: Device): boolean {
  return targetState === undefined;
}

function bytesPerWeight(disk: Device): number {
  return storedOn(disk) / disk.weight;
}
