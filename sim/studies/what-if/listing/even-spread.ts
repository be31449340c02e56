import { quantile } from 'simple-statistics';
import { parseCode } from '../../../algorithms/codes/code.ts';
import { itemAt, sumOf } from '../../../collections.ts';
import { noticeIf } from '../../../input/notices.ts';
import { type Notice, notice } from '../../../notices/notice.ts';
import { levelsKeptApart } from '../../../topology/ceph/failure-domains.ts';
import { type Device, storedOn } from '../../../topology/device.ts';
import type { Topology } from '../../../topology/read.ts';
import { type Level, SYSTEMS } from '../../../topology/systems.ts';
import { resolveChanges } from '../listed-changes.ts';
import type { WhatIfQuestion } from '../question.ts';

/** CRUSH alone leaves two disks about one standard deviation apart. Only a balancer keeps them within this share. */
const MAX_BALANCED_GAP = 0.4;
/** A disk with less than this share of the usual data for its weight is still filling. */
const MAX_FILLING_SHARE = 0.5;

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
 * the failure domains. At best, that also holds where disks are still filling, whatever the others show. The rule also
 * answers if too few hosts remain, where a long run would put two copies on one.
 */
export function withEvenSpread(topology: Topology, question: WhatIfQuestion, isAtBest: boolean): Topology {
  const { system, devices } = topology;
  if (system.name !== SYSTEMS.ceph.name) return topology;
  const serving = devices.filter(({ targetState }) => targetState === undefined);
  const pgs = sumOf(serving, ({ assigned = 0 }) => assigned);
  const pgBytes = sumOf(serving, storedOn) / pgs;
  const isMeasured = question.stored === undefined && pgs > 0 && pgBytes > 0;
  const isEven = isMeasured && (isBalanced(serving, pgs) || (isAtBest && isFilling(serving)));
  const copies = copiesOf(topology, question);
  const { listed, remaining } = countDomains('host', topology, question);
  if (!(remaining < copies ? listed >= copies : isEven)) return topology;
  return {
    ...topology,
    system: { ...system, balancing: { kind: 'weight-then-spread', overload: Infinity, keepsHostsApart: true } },
    // The PGs of different pools differ in size, and a disk that is down lists none.
    devices: devices.map((device) => ({
      ...device,
      assigned: isMeasured ? Math.round(storedOn(device) / pgBytes) : 0,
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
  return [...ofLevels, notice('evenly-spread', 'decisive', {})];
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

/** Compares neighbours in the listing, since a repair or a new host shifts whole groups of disks. */
function isBalanced(disks: readonly Device[], pgs: number): boolean {
  const fills = disks.map(bytesPerWeight).filter((fill) => fill > 0);
  const gaps = fills.slice(1).map((fill, i) => Math.abs(1 - fill / itemAt(fills, i)));
  const usualGap = gaps.sort((a, b) => a - b)[(gaps.length - 1) >> 1] ?? Infinity;
  return usualGap < MAX_BALANCED_GAP / Math.sqrt(pgs / fills.length);
}

function isFilling(disks: readonly Device[]): boolean {
  const fills = disks.map(bytesPerWeight);
  return Math.min(...fills) < MAX_FILLING_SHARE * quantile(fills, 0.75);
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
