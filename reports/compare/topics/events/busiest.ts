import type { DeviceLoads } from '../../../../sim/record/hotspots/devices.ts';
import { findPeak, type HotSpell, hotBucketCount } from '../../../../sim/record/hotspots/spells.ts';

/** Among idle nodes, none is worth naming. */
const MIN_UTILISATION = 0.02;

export interface BusyNode {
  /** By the user's name. */
  readonly node: string;
  /** From 0 to 1. */
  readonly utilisation: number;
  readonly isHot: boolean;
}

/** The busiest node, and all others that were hot, the busiest first. A node counts with its highest value. */
export function keepBusiest(all: readonly BusyNode[]): BusyNode[] {
  const sorted = all
    .filter(({ utilisation }) => utilisation >= MIN_UTILISATION)
    .sort((a, b) => b.utilisation - a.utilisation);
  return [...Map.groupBy(sorted, ({ node }) => node).values()]
    .flatMap((same) => same.slice(0, 1).map((most) => ({ ...most, isHot: same.some(({ isHot }) => isHot) })))
    .filter(({ isHot }, rank) => rank === 0 || isHot);
}

/** Each node counts with its highest mean in these buckets, over the time that would make it hot. */
export function busiestIn(buckets: readonly number[], loads: DeviceLoads, spells: readonly HotSpell[]): BusyNode[] {
  const hot = new Set(
    spells.flatMap(({ device, from, to }) => (buckets.some((i) => i >= from && i < to) ? device.id : [])),
  );
  return keepBusiest(
    loads.devices.flatMap(({ id, kind, name, busy }) => {
      if (kind !== 'node') return [];
      const { mean } = findPeak(
        buckets.map((i) => busy[i] ?? 0),
        hotBucketCount(loads),
      );
      return { node: name, utilisation: Number(mean.toFixed(3)), isHot: hot.has(id) };
    }),
  );
}
