import { sumOf } from '../../base/collections.ts';
import { type Device, type Listing, type ListingReadOptions, storedOn } from '../device.ts';
import { likePeers } from '../state.ts';
import { levelsKeptApart, widestDomains } from './failure-domains.ts';

/** Failure domains with the same data differ in their used bytes by less than this share. */
const DOMAIN_NOISE = 0.02;

/**
 * Ceph's tree gives no bytes for a disk that is out, nor always for one that is down. This finds the data that such
 * disks held and no other has yet. A disk that is out then also counts as down, with those bytes.
 */
export function withUnreportedData(listing: Listing, options: ListingReadOptions): Listing {
  const copies = options.code?.width ?? listing.settings?.replication ?? 3;
  const holders = listing.devices.filter((disk) => weightOf(disk) > 0 || isEmptying(disk));
  const classes = Map.groupBy(holders, ({ root, deviceClass }) => `${root} ${deviceClass}`);
  const found = new Map([...classes.values()].flatMap((disks) => unreportedIn(disks, copies, options)));
  const out = [...found.keys()].flatMap(({ name, state }) => (state === 'out' ? name : []));
  return {
    ...listing,
    gone: [...(listing.gone ?? []), ...out],
    devices: listing.devices.map((device) => found.get(device) ?? device),
  };
}

/** The bytes of a failure domain. */
interface DomainBytes {
  readonly silent: readonly Device[];
  /** What its other disks report. */
  readonly held: number;
  /** What it lacks if the disks that are out have been rebuilt, and if none of them has. */
  readonly least: number;
  readonly most: number;
}

function unreportedIn(disks: readonly Device[], copies: number, { missing }: ListingReadOptions): [Device, Device][] {
  const reporting = disks.filter(isReporting);
  if (!disks.some(isSilent) || !reporting.some(storedOn)) return [];
  // Ceph rebuilds a disk only once it is out, and the tree does not show how far that has come.
  const isUnrebuilt = ({ state }: Device) => state !== 'out' || missing === 'most';
  const mostPerWeight = Math.max(...reporting.map((disk) => storedOn(disk) / disk.weight));
  const mostOn = (disk: Device) =>
    isReporting(disk) || isEmptying(disk) ? storedOn(disk) : mostPerWeight * weightOf(disk);
  const widest = widestDomains(disks, levelsKeptApart(disks, copies, mostOn), copies);
  const ordinary = withoutOversized(widest, copies).flat().filter(isReporting);
  const domains = widest.map((own): DomainBytes => {
    const silent = own.filter(isSilent);
    const peers = [own.filter(isReporting), ordinary].find(({ length }) => length > 0) ?? reporting;
    const usualOn = (disk: Device) => likePeers({ ...disk, weight: weightOf(disk) }, peers, 'storedBytes', 'weight');
    const held = sumOf(own, (disk) => storedOn(disk) || likePeers(disk, reporting, 'storedBytes', 'assigned'));
    return { silent, held, least: sumOf(silent.filter(isUnrebuilt), usualOn), most: sumOf(silent, usualOn) };
  });
  const lackOf = domains.length === copies ? lackBesideEquals(domains) : lackByLargest(domains, copies);
  return domains.flatMap((domain) => {
    const bytes = lackOf(domain);
    const holders = bytes > domain.least ? domain.silent : domain.silent.filter(isUnrebuilt);
    return bytes > 0 ? holding(bytes, holders, reporting) : [];
  });
}

/** With one domain for each copy, all hold the same data, so the others prove what one lacks. */
function lackBesideEquals(domains: readonly DomainBytes[]): (domain: DomainBytes) => number {
  const guessed = Math.min(...domains.map(({ held, least }) => held + least));
  const whole = Math.max(guessed, ...domains.map(({ held }) => held));
  return ({ held }) => (whole - held > DOMAIN_NOISE * whole ? whole - held : 0);
}

/** No domain holds more than one copy. A very large one thus proves how much data there is, or is bounded by it. */
function lackByLargest(domains: readonly DomainBytes[], copies: number): (domain: DomainBytes) => number {
  if (domains.length < copies) return ({ least }) => least;
  const largest = Math.max(...domains.map(({ held }) => held));
  const known = sumOf(domains, ({ held, least }) => held + least);
  const gap = copies * largest - known;
  const possible = sumOf(domains, ({ least, most }) => most - least);
  // If the silent disks cannot explain the gap, the CRUSH rule allows a domain several copies.
  const isProof = gap > DOMAIN_NOISE * largest && gap < possible + DOMAIN_NOISE * largest;
  return ({ held, least, most }) => {
    if (isProof) return least + ((most - least) * gap) / possible;
    return held > 0 ? least : Math.min(least, (known - least) / (copies - 1));
  };
}

/** A domain whose weight asks for more than one copy is emptier than the others, and so no measure for them. */
function withoutOversized(domains: readonly (readonly Device[])[], copies: number): readonly (readonly Device[])[] {
  const weight = sumOf(domains.flat(), weightOf);
  const others = domains.filter((own) => copies * sumOf(own, weightOf) <= weight);
  const oversized = domains.length - others.length;
  return oversized === 0 ? domains : withoutOversized(others, copies - oversized);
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

function isReporting({ weight, usedBytes }: Device): boolean {
  return weight > 0 && usedBytes !== undefined;
}

/** A disk of CRUSH weight 0 that still has a part of its failure domain's data. */
function isEmptying({ hasZeroCrushWeight, assigned = 0, usedBytes = 0 }: Device): boolean {
  return hasZeroCrushWeight === true && assigned > 0 && usedBytes > 0;
}

function isSilent({ capacityBytes, formerWeight, assigned, state }: Device): boolean {
  return capacityBytes === 0 && formerWeight !== undefined && state !== undefined && !assigned;
}

function weightOf({ weight, formerWeight = 0 }: Device): number {
  return weight || formerWeight;
}
