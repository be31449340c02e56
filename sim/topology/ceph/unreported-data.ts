import { groupBy, sumOf } from '../../collections.ts';
import { type Device, type Listing, type ListingReadOptions, storedOn } from '../device.ts';
import { domainTree } from '../domains.ts';
import { likePeers } from '../state.ts';
import { SYSTEMS } from '../systems.ts';

/** Failure domains with the same data differ in their used bytes by less than this share. */
const DOMAIN_NOISE = 0.02;

/**
 * Ceph's tree gives no bytes for a disk that is out, nor always for one that is down. This finds the data that such
 * disks held and no other has yet. A disk that is out then counts as down, with those bytes.
 */
export function withUnreportedData(listing: Listing, options: ListingReadOptions): Listing {
  const copies = options.code?.width ?? listing.settings?.replication ?? 3;
  const weighted = listing.devices.filter(weightOf);
  const classes = groupBy(weighted, ({ root, deviceClass }) => `${root} ${deviceClass}`);
  const found = new Map([...classes.values()].flatMap((disks) => unreportedIn(disks, copies, options)));
  return { ...listing, devices: listing.devices.map((device) => found.get(device) ?? device) };
}

function unreportedIn(disks: readonly Device[], copies: number, { missing }: ListingReadOptions): [Device, Device][] {
  const reporting = disks.filter(({ weight, usedBytes }) => weight > 0 && usedBytes !== undefined);
  if (!disks.some(isSilent) || !reporting.some(storedOn)) return [];
  const domains = widestDomains(disks, copies).map((own) => {
    const silent = own.filter(isSilent);
    const neighbours = reporting.filter((disk) => own.includes(disk));
    const peers = neighbours.length > 0 ? neighbours : reporting;
    const usualOn = (disk: Device) => likePeers({ ...disk, weight: weightOf(disk) }, peers, 'usedBytes', 'weight');
    const held = sumOf(own, (disk) => storedOn(disk) || likePeers(disk, reporting, 'usedBytes', 'assigned'));
    // Ceph rebuilds a disk only once it is out, and the tree does not show how far that has come.
    const unrebuilt = silent.filter(({ state }) => state !== 'out' || missing === 'most');
    return { silent, unrebuilt, held, guess: sumOf(unrebuilt, usualOn) };
  });
  if (domains.length !== copies) return domains.flatMap(({ unrebuilt, guess }) => holding(guess, unrebuilt, reporting));
  // With one domain for each copy, all hold the same data, so the others prove what one lacks.
  const guessed = Math.min(...domains.map(({ held, guess }) => held + guess));
  const whole = Math.max(guessed, ...domains.map(({ held }) => held));
  return domains.flatMap(({ silent, held }) =>
    whole - held > DOMAIN_NOISE * whole ? holding(whole - held, silent, reporting) : [],
  );
}

/** Divides bytes among silent disks, which get the size that their peers have for their weight. */
function holding(bytes: number, silent: readonly Device[], peers: readonly Device[]): [Device, Device][] {
  return silent.map((disk) => {
    const down = { ...disk, state: 'down', weight: weightOf(disk) };
    const capacityBytes = Math.round(likePeers(down, peers, 'capacityBytes', 'weight'));
    const usedBytes = Math.min(capacityBytes, Math.round((bytes * down.weight) / sumOf(silent, weightOf)));
    return [disk, { ...down, capacityBytes, usedBytes }];
  });
}

/** The zones, racks or hosts: the first of these of which there is one for each copy. */
function widestDomains(disks: readonly Device[], copies: number): readonly (readonly Device[])[] {
  let level = [domainTree(disks, SYSTEMS.ceph.levels, copies)];
  for (const _ of SYSTEMS.ceph.levels) if (level.length < copies) level = level.flatMap(({ children }) => children);
  return level.map((domain) => domain.disks);
}

function isSilent({ capacityBytes, formerWeight, assigned, state }: Device): boolean {
  return capacityBytes === 0 && formerWeight !== undefined && state !== undefined && !assigned;
}

function weightOf({ weight, formerWeight = 0 }: Device): number {
  return weight || formerWeight;
}
