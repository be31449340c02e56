import { formatBytes } from '../units.ts';
import type { Topology } from './read.ts';
import { SYSTEMS } from './systems.ts';

/** No hard disk holds more. */
const MAX_DISK_BYTES = 50e12;

/** For an answer that takes the usual rate of a hard disk: many stores list whole nodes, with a dozen disks each. */
export function usualRateCautions({ devices, system }: Topology): string[] {
  const most = devices.reduce((bytes, each) => Math.max(bytes, each.capacityBytes ?? each.usedBytes ?? 0), 0);
  if (most <= MAX_DISK_BYTES || system.name === SYSTEMS.evenkeel.name) return [];
  return [`a node of ${formatBytes(most)} copies at the rate of one hard disk; give its own by --backfill-rate`];
}
