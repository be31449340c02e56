import { DOMAIN_LEVELS, domainNameOf } from '../../../algorithms/codes/domain-limit.ts';
import { itemAt, sumOf } from '../../../base/collections.ts';
import type { LongRunDisk } from './disks.ts';

/** How full a layout of replicas makes disks and failure domains. */
export class LayoutFill {
  readonly #disks: readonly LongRunDisk[];
  readonly #held = new Map<LongRunDisk, number>();

  /** @param sizes - Of each partition's replicas. */
  constructor(disks: readonly LongRunDisk[], owners: readonly (readonly LongRunDisk[])[], sizes: ArrayLike<number>) {
    this.#disks = disks;
    for (const [partition, own] of owners.entries())
      for (const disk of own) this.#held.set(disk, this.bytesOn(disk) + itemAt(sizes, partition));
  }

  bytesOn(disk: LongRunDisk): number {
    return this.#held.get(disk) ?? 0;
  }

  /** The fill that so many replicas of one partition give some disk, even if they have the best disks to themselves. */
  leastFillWith(bytes: number, replicas: number): number {
    const fills = this.#disks.map(({ spec, otherBytes }) => (otherBytes + bytes) / spec.capacityBytes);
    return fills.sort((a, b) => a - b)[replicas - 1] ?? 0;
  }

  get mean(): number {
    return this.#fillOf(this.#disks);
  }

  /** The fullest of the disks that hold a replica. */
  get fullest(): { readonly disk: string; readonly fill: number } {
    const disks = Array.from(this.#held.keys(), (disk) => ({ disk: disk.name, fill: this.#fillOf([disk]) }));
    return disks.reduce((a, b) => (b.fill > a.fill ? b : a));
  }

  /** The widest failure domain whose disks pass a limit on average, such as `rack r1`. */
  domainAbove(limit: number): string | undefined {
    const hasZones = new Set(this.#disks.map(({ zone }) => zone)).size > 1;
    for (const level of DOMAIN_LEVELS) {
      const domains = [...Map.groupBy(this.#disks, (disk) => domainNameOf(level, disk)).values()];
      const [fullest = []] = domains.sort((a, b) => this.#fillOf(b) - this.#fillOf(a));
      const [disk] = fullest;
      if (disk && domains.length > 1 && this.#fillOf(fullest) > limit)
        return `${level} ${level === 'rack' && hasZones ? `${disk.zone}/` : ''}${disk[level]}`;
    }
    return undefined;
  }

  #fillOf(disks: readonly LongRunDisk[]): number {
    const usedBytes = sumOf(disks, (disk) => disk.otherBytes + this.bytesOn(disk));
    return usedBytes / sumOf(disks, ({ spec }) => spec.capacityBytes);
  }
}

/** The bytes of replicas that a disk holds at a fill. */
export function bytesAt(fill: number, { spec, otherBytes }: LongRunDisk): number {
  return Math.max(0, fill * spec.capacityBytes - otherBytes);
}
