import { sumSimple } from 'simple-statistics';
import { type Device, storedOn } from '../../../topology/device.ts';
import type { Topology } from '../../../topology/read.ts';
import { firstDiskToFill, type SettledCluster } from '../growth.ts';
import type { ListingRuns } from './play.ts';

/**
 * Simulates the loss of one host after the change. Trying every host would take too long, so an estimate picks the
 * worst.
 *
 * @param play - Simulates the loss of a host in the given cluster.
 */
export async function settleListing(
  topology: Topology,
  { outcome, devices, copies }: ListingRuns,
  play: (topology: Topology, host: string) => Promise<ListingRuns>,
): Promise<SettledCluster> {
  const { disks } = outcome;
  const settled = devices.flatMap((device, i) => {
    const { isIn = false, capacityBytes = 0, percent = 0 } = disks[i] ?? {};
    const usedBytes = Math.min(capacityBytes, Math.round((capacityBytes * percent) / 100));
    return isIn ? { ...device, capacityBytes, usedBytes, isJoining: undefined } : [];
  });
  const hosts = [...Map.groupBy(settled, ({ host }) => host)];
  const strains = hosts.map(([host, own]) => ({
    host,
    fill: expectedPeakFill(own, disksThatTakeOver(own, settled, copies)),
  }));
  const [{ host } = { host: '' }] = strains.sort((a, b) => b.fill - a.fill);
  if (hosts.length < 2) return { disks, hostLoss: undefined };
  if (hosts.length <= copies) {
    const share = { failing: hosts.length, hosts: hosts.length };
    return { disks, hostLoss: { host, factor: 0, isUnplaced: true, share } };
  }
  if (outcome.unfinished) return { disks, hostLoss: { host, factor: 0 } };
  const { outcome: after } = await play({ ...topology, devices: settled }, host);
  if (after.unfinished || after.health.lost + after.health.unplaced > 0)
    return { disks, hostLoss: { host, factor: 0 } };
  return { disks, hostLoss: { host, factor: firstDiskToFill(after.disks).factor } };
}

/**
 * The disks that take over a lost host's data. With no more zones or racks than copies, the data must stay in the same
 * zone or rack.
 */
function disksThatTakeOver(lost: readonly Device[], all: readonly Device[], copies: number): readonly Device[] {
  let heirs = all.filter((device) => !lost.includes(device));
  for (const domainOf of [({ zone }: Device) => zone, ({ zone, rack }: Device) => `${zone}/${rack}`]) {
    const within = heirs.filter((device) => lost.some((other) => domainOf(other) === domainOf(device)));
    if (new Set(all.map(domainOf)).size <= copies && within.length > 0) heirs = within;
  }
  return heirs;
}

function expectedPeakFill(lost: readonly Device[], heirs: readonly Device[]): number {
  const perWeight = sumSimple(lost.map(storedOn)) / sumSimple(heirs.map(({ weight }) => weight));
  return heirs.reduce(
    (peak, { usedBytes = 0, weight, capacityBytes = 1 }) =>
      Math.max(peak, (usedBytes + weight * perWeight) / capacityBytes),
    0,
  );
}
