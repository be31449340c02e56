import { itemAt, sumOf } from '../../../base/collections.ts';
import type { ListedMember } from './cluster.ts';
import type { DiskShares } from './water-fill.ts';
import { chancesToBeDrawn, weightedChoice } from './weighted-draws.ts';

/**
 * Ceph's rule for disks whose CRUSH weight is set to 0. The weight of their failure domain falls with theirs, so it
 * loses PGs from all its disks. Of the PGs that it keeps, those on the emptied disks go to its other disks. Copies and
 * coded shards move alike.
 */

/** Failure domains that together hold so many shards of each PG, and each at most one. */
export interface ExchangeGroup {
  readonly domains: readonly (readonly ListedMember[])[];
  readonly copies: number;
}

interface WeightChange {
  readonly start: DiskShares<ListedMember>;
  readonly partitions: number;
  readonly isEmptied: (disk: ListedMember) => boolean;
  /** A disk's CRUSH weight before the change. */
  readonly weightOf: (disk: ListedMember) => number;
}

interface Domain {
  readonly emptied: readonly ListedMember[];
  readonly weighted: readonly ListedMember[];
  /** The chance that a shard leaves the domain, from an emptied disk and from any other. */
  readonly leavesEmptied: number;
  readonly leavesWeighted: number;
  /** The PGs of which it has no shard, and how many of them it can expect. */
  readonly lacking: number;
  readonly gain: number;
}

/** Returns a function that draws the shares once the disks of weight 0 are empty. */
export function emptier(groups: readonly ExchangeGroup[], change: WeightChange, random: () => number) {
  const changing = groups
    .filter(({ domains }) => domains.flat().some(change.isEmptied))
    .map((group) => domainsOf(group, change));
  return (): DiskShares<ListedMember> => {
    const shares = new Map(change.start);
    for (const domains of changing) moveShards(shares, domains, change, random);
    return shares;
  };
}

function domainsOf({ domains, copies }: ExchangeGroup, change: WeightChange): readonly Domain[] {
  const { start, partitions, isEmptied, weightOf } = change;
  const heldOn = (disks: readonly ListedMember[]) => sumOf(disks, (disk) => start.get(disk) ?? 0);
  const chancesOf = (all: ExchangeGroup['domains']) =>
    chancesToBeDrawn(
      all.map((disks) => sumOf(disks, weightOf)),
      copies,
    );
  const remaining = domains.map((disks) => disks.filter((disk) => !isEmptied(disk) && weightOf(disk) > 0));
  const chancesBefore = chancesOf(domains);
  const chancesAfter = chancesOf(remaining);
  return domains.map((disks, i) => {
    const emptied = disks.filter(isEmptied);
    const weighted = itemAt(remaining, i);
    const before = itemAt(chancesBefore, i);
    const after = itemAt(chancesAfter, i);
    const leavesEmptied = emptied.length > 0 ? Math.max(0, 1 - after / before) : 0;
    // The listing may be from halfway through. The other disks have then come as far as the emptied ones.
    const pendingShare = heldOn(emptied) / sumOf(emptied, weightOf) / (heldOn(weighted) / sumOf(weighted, weightOf));
    const lacking = Math.max(0, partitions - heldOn(disks));
    return {
      emptied,
      weighted,
      leavesEmptied,
      leavesWeighted: leavesEmptied * Math.min(1, pendingShare || 0),
      lacking,
      gain: after > before ? (lacking * (after - before)) / (1 - before) : 0,
    };
  });
}

function moveShards(
  shares: Map<ListedMember, number>,
  domains: readonly Domain[],
  { start, weightOf }: WeightChange,
  random: () => number,
): void {
  const live = domains
    .filter(({ weighted }) => weighted.length > 0)
    .map((domain) => ({ domain, room: domain.lacking, drawDisk: weightedChoice(domain.weighted, weightOf, random) }));
  const chooser = () => {
    const open = live.filter(({ domain, room }) => domain.gain > 0 && room > 0);
    return open.length > 0
      ? weightedChoice(open, ({ domain }) => domain.gain, random)
      : weightedChoice(live, ({ domain }) => sumOf(domain.weighted, weightOf), random);
  };
  let choose = chooser();
  const drawElsewhere = (shards: number) => {
    const taker = choose();
    taker.room -= shards;
    if (taker.room <= 0) choose = chooser();
    return taker.drawDisk();
  };
  const send = (disk: ListedMember, leavesChance: number, drawWithin: () => ListedMember) => {
    for (let left = start.get(disk) ?? 0; left > 0; left--) {
      const shards = Math.min(1, left);
      const taker = random() < leavesChance ? drawElsewhere(shards) : drawWithin();
      if (taker === disk) continue;
      shares.set(disk, (shares.get(disk) ?? 0) - shards);
      shares.set(taker, (shares.get(taker) ?? 0) + shards);
    }
  };
  for (const { emptied, weighted, leavesEmptied, leavesWeighted } of domains) {
    for (const disk of emptied) {
      send(disk, leavesEmptied, weightedChoice(weighted, weightOf, random));
      shares.delete(disk);
    }
    if (leavesWeighted > 0) for (const disk of weighted) send(disk, leavesWeighted, () => disk);
  }
}
