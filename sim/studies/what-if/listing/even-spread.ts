import { quantile } from 'simple-statistics';
import { parseCode } from '../../../algorithms/codes/code.ts';
import { itemAt, sumOf } from '../../../collections.ts';
import { type Device, storedOn } from '../../../topology/device.ts';
import type { Topology } from '../../../topology/read.ts';
import { SYSTEMS } from '../../../topology/systems.ts';
import { resolveChanges } from '../listed-changes.ts';
import type { WhatIfQuestion } from '../question.ts';

/** CRUSH alone leaves two disks about one standard deviation apart. Only a balancer keeps them within this share. */
const MAX_BALANCED_GAP = 0.4;
/** A disk with less than this share of the usual data for its weight is still filling. */
const MAX_FILLING_SHARE = 0.5;

/**
 * Gives Ceph's tree the rule of Ceph's balancer, if its disks show that one is at work: an even spread by weight within
 * the failure domains. At best, that also holds where disks are still filling, whatever the others show.
 */
export function withEvenSpread(topology: Topology, question: WhatIfQuestion, isAtBest: boolean): Topology {
  const { system, devices, settings } = topology;
  const serving = devices.filter(({ targetState }) => targetState === undefined);
  const pgs = sumOf(serving, ({ assigned = 0 }) => assigned);
  const pgBytes = sumOf(serving, storedOn) / pgs;
  if (system.name !== SYSTEMS.ceph.name || question.stored !== undefined || pgs === 0 || pgBytes === 0) return topology;
  const copies = parseCode(question.code ?? settings.replication ?? '')?.width ?? 3;
  const isEven = isBalanced(serving, pgs) || (isAtBest && isFilling(serving));
  if (!isEven || remainingHosts(topology, question) < copies) return topology;
  return {
    ...topology,
    system: { ...system, balancing: { kind: 'weight-then-spread', overload: Infinity } },
    // The PGs of different pools differ in size, and a disk that is down lists none.
    devices: devices.map((device) => ({ ...device, assigned: Math.round(storedOn(device) / pgBytes) })),
  };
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

function remainingHosts(topology: Topology, question: WhatIfQuestion): number {
  const { devices, factors, lostDevices } = resolveChanges(topology.devices, question, topology);
  const remaining = devices.filter((disk) => factors.get(disk) !== 0 && !lostDevices.has(disk));
  return new Set(remaining.map(({ host }) => host)).size;
}
