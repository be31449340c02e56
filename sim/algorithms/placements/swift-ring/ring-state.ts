import type { PlacementNode } from '../placement.ts';
import type { ReplicaPlan } from './replica-plan.ts';
import type { TierTree } from './tier-tree.ts';

export const unassigned = -1;

/** A device of the ring while it is rebalanced. */
export interface RingDevice {
  readonly node: PlacementNode;
  /** Indexes of its tiers from region to device. */
  readonly tiers: readonly number[];
  /** Partition replicas that it holds. */
  parts: number;
  /** How many more it should hold; below 0 it has too many. */
  wanted: number;
}

export interface RingState {
  /** Partitions, a power of two. */
  readonly parts: number;
  /** `rows[r][p]`: the device of replica r of partition p, as an index in `devices`; Swift's `replica2part2dev`. */
  readonly rows: readonly Int32Array[];
  readonly devices: readonly RingDevice[];
  readonly tree: TierTree;
  readonly plan: ReplicaPlan;
  readonly minPartHours: number;
  /** Hours since a replica of the partition last moved, at most 255. */
  readonly hours: Uint8Array;
  /** 1 for partitions of which a replica moves in this rebalance: no second one may. */
  readonly moved: Uint8Array;
  /** Replicas without a device, by partition in the order in which they were taken. */
  readonly unplaced: Map<number, number[]>;
}

export function canMove({ hours, moved, minPartHours }: RingState, part: number): boolean {
  return (hours[part] ?? 0) >= minPartHours && moved[part] === 0;
}

export function markMoved({ hours, moved }: RingState, part: number): void {
  hours[part] = 0;
  moved[part] = 1;
}

/** Takes a replica from its device, to be placed again. */
export function take(state: RingState, part: number, replica: number): void {
  const device = state.devices[state.rows[replica]?.[part] ?? unassigned];
  if (device !== undefined) {
    device.wanted++;
    device.parts--;
  }
  state.rows[replica]?.fill(unassigned, part, part + 1);
  addUnplaced(state, part, replica);
  markMoved(state, part);
}

export function addUnplaced({ unplaced }: RingState, part: number, replica: number): void {
  const others = unplaced.get(part);
  if (others === undefined) unplaced.set(part, [replica]);
  else others.push(replica);
}

/** Counts the replicas of a partition in each tier into `counts`, and returns the replicas that have devices. */
export function countTiers(state: RingState, part: number, counts: Int32Array): number[] {
  counts.fill(0);
  const placed: number[] = [];
  state.rows.forEach((row, replica) => {
    const device = state.devices[row[part] ?? unassigned];
    if (device === undefined) return;
    placed.push(replica);
    for (const tier of device.tiers) counts[tier] = (counts[tier] ?? 0) + 1;
  });
  return placed;
}

/** How many more replicas the devices of each tier want. */
export function wantedByTier({ tree, devices }: RingState): Int32Array {
  const wanted = new Int32Array(tree.tiers.length);
  for (const { wanted: more, tiers } of devices)
    for (const tier of tiers) wanted[tier] = (wanted[tier] ?? 0) + Math.max(more, 0);
  return wanted;
}
