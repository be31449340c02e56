import type { Level } from './systems.ts';

export type Placed = Readonly<Record<Level, string>>;

/** A zone, a rack, a host or the whole cluster; or a single disk, which has no children. */
export interface Domain<Disk> {
  readonly disks: readonly Disk[];
  readonly children: readonly Domain<Disk>[];
  readonly disk?: Disk;
  /** How many copies of a partition the domain holds if they are spread evenly at every level. */
  readonly evenCopies: number;
}

/** Arranges disks as a tree of failure domains, by these levels from the widest down. */
export function domainTree<Disk extends Placed>(
  disks: readonly Disk[],
  [level, ...deeper]: readonly Level[],
  evenCopies: number,
): Domain<Disk> {
  if (level === undefined) {
    const leafOf = (disk: Disk) => ({ disk, disks: [disk], children: [], evenCopies: evenCopies / disks.length });
    return { disks, children: disks.map(leafOf), evenCopies };
  }
  const groups = [...Map.groupBy(disks, (disk) => disk[level]).values()];
  return { disks, children: groups.map((group) => domainTree(group, deeper, evenCopies / groups.length)), evenCopies };
}

/** The disks of each domain at the last of these levels. */
export function domainsAt<Disk extends Placed>(
  disks: readonly Disk[],
  path: readonly Level[],
): readonly (readonly Disk[])[] {
  let domains = [domainTree(disks, path, 1)];
  for (const _ of path) domains = domains.flatMap(({ children }) => children);
  return domains.map((domain) => domain.disks);
}
