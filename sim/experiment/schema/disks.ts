import { isObject } from '../../input/fields.ts';
import type { DiskName } from '../../record/schema.ts';

/**
 * The speeds of the named disks, from the data sheets that sim/docs/reference/scenarios.md cites. A hard disk's access
 * is a mean seek and half a turn. The queue depth of flash is its rated random reads a second times their latency.
 */
export const NAMED_DISKS = {
  hdd: { seekMs: 11.56, bandwidthBytesPerS: 255e6, syncMs: 12.36, queueDepth: 1 },
  ssd: { seekMs: 0.11, bandwidthBytesPerS: 500e6, syncMs: 0.052, queueDepth: 8 },
  nvme: { seekMs: 0.085, bandwidthBytesPerS: 3.2e9, syncMs: 0.02, queueDepth: 42 },
} as const satisfies Record<DiskName, object>;

/** The classes of a listing that choose a disk. */
export const FLASH_CLASSES = ['ssd', 'nvme'] as const;

const SIZE_FIELDS = ['capacity', 'used'];

/** Divides a disk as it is written into its size and fill, and its name and speeds. */
export function splitDisk(disk: unknown): { size: object; speeds: object } {
  const fields = Object.entries(isObject(disk) ? disk : {}).filter(([, value]) => value !== undefined);
  return {
    size: Object.fromEntries(fields.filter(([field]) => SIZE_FIELDS.includes(field))),
    speeds: Object.fromEntries(fields.filter(([field]) => !SIZE_FIELDS.includes(field))),
  };
}

export function hasSpeeds(disk: unknown): boolean {
  return Object.keys(splitDisk(disk).speeds).length > 0;
}

/** What a group of nodes, or the override of one node, says about the kind of its disk. */
export interface DiskChoice {
  readonly disk?: { readonly kind?: DiskName | undefined } | undefined;
  readonly listed?: { readonly class?: DiskName | undefined } | undefined;
}

/** The name of a node's disk: its own, else its group's, else its listed class. Written speeds override it. */
export function diskKindOf(group: DiskChoice, node: DiskChoice): DiskName | undefined {
  return node.disk?.kind ?? group.disk?.kind ?? node.listed?.class;
}
