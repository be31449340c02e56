import { quantile } from 'simple-statistics';
import { parseCode } from '../../../algorithms/codes/code.ts';
import { itemAt, sumOf } from '../../../collections.ts';
import { noticeIf } from '../../../input/notices.ts';
import { type Notice, notice } from '../../../notices/notice.ts';
import { levelsKeptApart, pgsOn, widestDomains } from '../../../topology/ceph/failure-domains.ts';
import { type Device, storedOn } from '../../../topology/device.ts';
import type { Topology } from '../../../topology/read.ts';
import { likePeers } from '../../../topology/state.ts';
import { type Level, SYSTEMS } from '../../../topology/systems.ts';
import { resolveChanges } from '../listed-changes.ts';
import type { WhatIfQuestion } from '../question.ts';

/** CRUSH alone leaves two disks about one standard deviation apart. Only a balancer keeps them within this share. */
const MAX_BALANCED_GAP = 0.4;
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
 * Gives Ceph's tree the rule of Ceph's balancer, if its disks show that one is at work: an even spread by weight within
 * the failure domains. At best, that also holds where disks are still filling, whatever the others show.
 *
 * The rule also answers for uneven disks, which then keep their shares, where a long run would be wrong: it would put
 * two copies on one of too few hosts, and spread the data of a replaced disk over its neighbours.
 */
export function withEvenSpread(topology: Topology, question: WhatIfQuestion, isAtBest: boolean): Topology {
  const { system, devices } = topology;
  if (system.name !== SYSTEMS.ceph.name) return topology;
  const pgBytes = pgBytesOf(topology, question);
  const isEven = endsEven(topology, question, isAtBest);
  const copies = copiesOf(topology, question);
  const domains = widestDomains(devices, system.levels, copies);
  const replacements = domains.flatMap(replacementsIn);
  const { listed, remaining } = countDomains('host', topology, question);
  if (!(remaining < copies ? listed >= copies : isEven || replacements.length > 0)) return topology;
  const keepsShares = !isEven && question.stored === undefined && question.balance === undefined;
  const weights = new Map(keepsShares ? domains.flatMap(weightsByUse) : []);
  return {
    ...topology,
    system: { ...system, balancing: { kind: 'weight-then-spread', overload: Infinity, keepsHostsApart: true } },
    devices: devices.map((device) => ({
      ...device,
      weight: weights.get(device) ?? device.weight,
      // The PGs of different pools differ in size, and a disk that is down lists none.
      assigned: pgBytes ? Math.round(storedOn(device) / pgBytes) : 0,
    })),
  };
}

/** What an even spread assumes. The tree does not show whether the CRUSH rule keeps racks or zones apart. */
export function evenSpreadNotices(topology: Topology, question: WhatIfQuestion): readonly Notice[] {
  const { lostDevices } = resolveChanges(topology.devices, question, topology);
  const lostHosts = new Set(Array.from(lostDevices, ({ host }) => host));
  const ofLevels = levelsAboveHosts(topology, question).flatMap(({ level }) =>
    noticeIf(lostHosts.size > 1, 'level-assumed-apart', { level }),
  );
  const isEven = endsEven(topology, question, false) || question.balance !== undefined;
  return [...ofLevels, notice(isEven ? 'evenly-spread' : 'shares-kept', 'decisive', {})];
}

/** The level whose remaining domains must each take more copies than before, which a CRUSH rule may forbid. */
export function crowdedLevel(topology: Topology, question: WhatIfQuestion): Level | undefined {
  if (topology.system.name !== SYSTEMS.ceph.name) return undefined;
  const copiesIn = (domains: number) => Math.ceil(copiesOf(topology, question) / domains);
  return levelsAboveHosts(topology, question).find(({ listed, remaining }) => copiesIn(remaining) > copiesIn(listed))
    ?.level;
}

function levelsAboveHosts(topology: Topology, question: WhatIfQuestion) {
  return topology.system.levels
    .map((level) => ({ level, ...countDomains(level, topology, question) }))
    .filter(({ level, listed }) => level !== 'host' && listed > 1);
}

export function copiesOf({ settings }: Topology, { code }: WhatIfQuestion): number {
  return parseCode(code ?? settings.replication ?? '')?.width ?? 3;
}

/** The mean size of a PG's shard; undefined if the listing does not show it. */
function pgBytesOf({ devices }: Topology, { stored }: WhatIfQuestion): number | undefined {
  const serving = devices.filter(isServing);
  const pgs = pgsOn(serving);
  return stored === undefined && pgs > 0 ? sumOf(serving, storedOn) / pgs : undefined;
}

function endsEven(topology: Topology, question: WhatIfQuestion, isAtBest: boolean): boolean {
  if (!pgBytesOf(topology, question)) return false;
  const serving = topology.devices.filter(isServing);
  return isBalanced(serving) || (isAtBest && emptierThan(MAX_FILLING_SHARE, serving).length > 0);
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
  return settled.map((disk) => [disk, likePeers(disk, settled, 'weight', 'usedBytes')]);
}

/** Compares neighbours in the listing, since a repair or a new host shifts whole groups of disks. */
function isBalanced(disks: readonly Device[]): boolean {
  const fills = disks.map(bytesPerWeight).filter((fill) => fill > 0);
  const gaps = fills.slice(1).map((fill, i) => Math.abs(1 - fill / itemAt(fills, i)));
  const usualGap = gaps.sort((a, b) => a - b)[(gaps.length - 1) >> 1] ?? Infinity;
  return usualGap < MAX_BALANCED_GAP / Math.sqrt(pgsOn(disks) / fills.length);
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

function countDomains(level: Level, topology: Topology, question: WhatIfQuestion) {
  const { devices, factors, lostDevices } = resolveChanges(topology.devices, question, topology);
  const remaining = devices.filter((disk) => factors.get(disk) !== 0 && !lostDevices.has(disk));
  const countOf = (disks: readonly Device[]) => new Set(disks.map((disk) => disk[level])).size;
  return { listed: countOf(topology.devices), remaining: countOf(remaining) };
}
