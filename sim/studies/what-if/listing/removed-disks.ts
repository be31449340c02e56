import { itemAt, sumOf } from '../../../collections.ts';
import { notice } from '../../../notices/notice.ts';
import { DOMAIN_NOISE, widestDomains } from '../../../topology/ceph/failure-domains.ts';
import { type Device, storedOn } from '../../../topology/device.ts';
import type { Topology } from '../../../topology/read.ts';
import { likePeers, stateOf } from '../../../topology/state.ts';
import { SYSTEMS } from '../../../topology/systems.ts';
import type { WhatIfQuestion } from '../question.ts';
import type { WhatIf } from '../result.ts';
import { copiesOf } from './even-spread.ts';

type Disks = readonly Device[];

/**
 * A purged disk leaves no row in Ceph's tree. With one failure domain for each copy, however, all should hold the same
 * data. A domain that holds less gets a lost disk with the difference, which is then rebuilt like any other.
 */
export function withRemovedDisks(topology: Topology, question: WhatIfQuestion): Topology {
  const { system, devices: listed, selection, state, notices } = topology;
  if (system.name !== SYSTEMS.ceph.name || question.stored !== undefined) return topology;
  const copies = copiesOf(topology, question);
  const domains = widestDomains(listed, system.levels, copies);
  if (domains.length !== copies || !mayLackCopies(domains, selection?.others ?? [])) return topology;
  // The bytes of disks that leave are estimates, or partly copied already, so they prove nothing.
  const whole = Math.max(...domains.map((own) => sumOf(own, (disk) => (disk.targetState ? 0 : storedOn(disk)))));
  const short = domains
    .map((own) => ({ own, bytes: whole - sumOf(own, storedOn) }))
    .filter(({ own, bytes }) => bytes > DOMAIN_NOISE * sumOf(own, ({ capacityBytes = 0 }) => capacityBytes));
  if (short.length === 0) return topology;
  const removed = short.map(({ own, bytes }) => removedDisk(own, bytes, listed));
  const devices = [...listed, ...removed];
  const facts = { names: short.map(({ own }) => nameOf(own)), bytes: sumOf(removed, storedOn), copies };
  return {
    ...topology,
    devices,
    state: stateOf(devices, { devices, gone: [...(state?.gone ?? []), ...removed.map(({ name }) => name)] }),
    notices: [...notices, notice('domains-lack-data', 'decisive', facts)],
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

/** Whole domains have exactly the same number of PGs, whatever their used bytes. */
function mayLackCopies(domains: readonly Disks[], otherClasses: Disks): boolean {
  const pgsOn = (disks: Disks) => sumOf(disks, ({ assigned = 0 }) => assigned);
  const countHighest = (pgs: readonly number[]) => pgs.filter((each) => each === Math.max(...pgs)).length;
  const ofClass = domains.map(pgsOn);
  // Ceph's default rule spreads a pool over all device classes.
  const ofAllClasses = domains.map((own) => {
    const hosts = hostsOf(own);
    return pgsOn([...own, ...otherClasses.filter(({ host }) => hosts.has(host))]);
  });
  if (ofClass.some(Boolean) && [ofClass, ofAllClasses].some((pgs) => countHighest(pgs) === pgs.length)) return false;
  // Racks may also differ because the rule ignores them, unless two agree exactly.
  return domains.every((own) => hostsOf(own).size === 1) || countHighest(ofClass) > 1;
}

function removedDisk(domain: Disks, usedBytes: number, peers: Disks): Device {
  const disk = { ...itemAt(domain, 0), name: `a disk removed from ${nameOf(domain)}`, usedBytes, assigned: undefined };
  return {
    ...disk,
    weight: likePeers(disk, peers, 'weight', 'usedBytes'),
    capacityBytes: Math.round(likePeers(disk, peers, 'capacityBytes', 'usedBytes')),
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
