import { itemAt, sumOf } from '../../../base/collections.ts';
import { notice } from '../../../notices/notice.ts';
import { pgsOn, widestDomains } from '../../../topology/ceph/failure-domains.ts';
import { type Device, storedOn } from '../../../topology/device.ts';
import type { Topology } from '../../../topology/read.ts';
import { likePeers } from '../../../topology/state.ts';
import { SYSTEMS } from '../../../topology/systems.ts';
import type { WhatIfQuestion } from '../question.ts';
import type { WhatIf } from '../result.ts';
import { copiesOf, isCodeAssumed } from './crush-rule.ts';

type Disks = readonly Device[];

/** A failure domain that holds less than the fullest, and by how much. */
interface Shortfall {
  readonly domain: Disks;
  readonly bytes: number;
}

/** Overhead and rounding may explain a shortfall of less than this share of a domain's capacity. */
const MIN_SHORTFALL = 0.02;
/** A rack that lacks more than this share of a host's data most likely just has fewer hosts. */
const MAX_SHORTFALL_OF_HOST = 0.75;

/**
 * A purged disk leaves no row in Ceph's tree. With one failure domain for each copy, however, all should hold the same
 * data. A domain that holds less gets a lost disk with the difference, which is then rebuilt like any other. If the
 * pools' sizes or rules may explain the difference as well, it gets one only at worst.
 */
export function withRemovedDisks(topology: Topology, question: WhatIfQuestion, isAtWorst: boolean): Topology {
  const { system, devices, selection, state } = topology;
  if (system.name !== SYSTEMS.ceph.name || question.stored !== undefined) return topology;
  const copies = copiesOf(topology, question);
  const domains = widestDomains(devices, system.levels, copies);
  const otherClasses = selection?.others.filter(({ root }) => root === devices[0]?.root) ?? [];
  const shortfalls = domains.length === copies && !haveEqualPgs(domains, otherClasses) ? shortfallsOf(domains) : [];
  if (shortfalls.length === 0) return topology;
  // A pool may span the device classes, and a disk that is down hides its PGs from their total.
  const maySpanClasses = otherClasses.length > 0 && [...devices, ...otherClasses].some(isLost);
  const isClear =
    shortfalls.length === 1 &&
    hostsOf([...devices, ...otherClasses]).size === copies &&
    !maySpanClasses &&
    !isCodeAssumed(topology, question);
  const names = shortfalls.map(({ domain }) => nameOf(domain));
  const facts = { names, bytes: sumOf(shortfalls, ({ bytes }) => bytes), copies };
  const notices = [...topology.notices, notice(isClear ? 'domain-lacks-data' : 'domains-differ', 'decisive', facts)];
  if (!isClear && !isAtWorst) return { ...topology, notices };
  return {
    ...topology,
    devices: [...devices, ...shortfalls.map((shortfall) => removedDisk(shortfall, devices))],
    state: { down: [], leaving: [], joining: [], staying: [], gone: [], ...state, lacking: names },
    notices,
  };
}

/** An answer lists only the disks that the user has. */
export function withoutRemovedDisks({ disks, moves }: Pick<WhatIf, 'disks' | 'moves'>, { devices }: Topology) {
  const removed = new Set<string | null>(devices.flatMap(({ name, isRemoved }) => (isRemoved ? name : [])));
  return {
    disks: disks.filter(({ name }) => !removed.has(name)),
    moves: moves.map((move) => (removed.has(move.from) ? { ...move, from: null } : move)),
  };
}

/** Whole domains have exactly as many PGs, in each class or, under Ceph's default rule, in all together. */
function haveEqualPgs(domains: readonly Disks[], otherClasses: Disks): boolean {
  const withAllClasses = domains.map((own) => {
    const hosts = hostsOf(own);
    return [...own, ...otherClasses.filter(({ host }) => hosts.has(host))];
  });
  return domains.some(pgsOn) && [domains, withAllClasses].some((each) => new Set(each.map(pgsOn)).size === 1);
}

function shortfallsOf(domains: readonly Disks[]): readonly Shortfall[] {
  // The bytes of lost disks are estimates, so they prove nothing.
  const whole = Math.max(...domains.map((own) => sumOf(own, (disk) => (isLost(disk) ? 0 : storedOn(disk)))));
  const shortfalls = domains
    .map((domain) => ({ domain, bytes: whole - sumOf(domain, storedOn) }))
    .filter(({ domain, bytes }) => bytes > MIN_SHORTFALL * sumOf(domain, ({ capacityBytes = 0 }) => capacityBytes));
  const hosts = Math.max(...domains.map((own) => hostsOf(own).size));
  const lacksHosts = hosts > 1 && shortfalls.some(({ bytes }) => bytes > (MAX_SHORTFALL_OF_HOST * whole) / hosts);
  return lacksHosts ? [] : shortfalls;
}

function removedDisk({ domain, bytes: usedBytes }: Shortfall, peers: Disks): Device {
  const disk = {
    ...itemAt(domain, 0),
    hasZeroCrushWeight: undefined,
    name: `a disk removed from ${nameOf(domain)}`,
    usedBytes,
    otherBytes: 0,
    assigned: undefined,
  };
  return {
    ...disk,
    weight: likePeers(disk, peers, 'weight', 'storedBytes'),
    capacityBytes: Math.round(likePeers(disk, peers, 'capacityBytes', 'storedBytes')),
    targetState: 'lost',
    isRemoved: true,
  };
}

function nameOf(domain: Disks): string {
  const first = itemAt(domain, 0);
  const level = (['host', 'rack'] as const).find((each) => domain.every((disk) => disk[each] === first[each]));
  return (level && first[level]) || first.zone;
}

function hostsOf(disks: Disks): ReadonlySet<string> {
  return new Set(disks.map(({ host }) => host));
}

function isLost({ targetState }: Device): boolean {
  return targetState === 'lost';
}
