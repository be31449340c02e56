import { parseByteSize } from '../../../base/units.ts';
import { isObject } from '../../../input/fields.ts';
import type { ClusterSource } from '../../cluster/source.ts';
import { leafPaths } from './left-out.ts';
import { type SettingAssignment, valueAt, withSetting } from './set-path.ts';

const NODES = 'cluster.data.overrides';
export const DISK_CAPACITY = 'cluster.data.disk.capacity';

/**
 * Gives the disks of an imported cluster the capacity that these settings choose for all data nodes. The import has
 * given each node its own, which would hide it. A capacity that the user wrote for one node stays.
 */
export function withListedDisksResized(
  raw: unknown,
  source: ClusterSource | undefined,
  settings: readonly SettingAssignment[],
): unknown {
  const given = settings.flatMap(({ path, value }) => leafPaths(path, value));
  const nodes = valueAt(raw, NODES);
  const written = valueAt(raw, DISK_CAPACITY);
  const bytes = typeof written === 'string' ? parseByteSize(written) : written;
  if (!source || !given.includes(DISK_CAPACITY) || !isObject(nodes) || typeof bytes !== 'number') return raw;
  const kept = new Set([...leafPaths('cluster.data', source.written), ...given]);
  const resized = Object.entries(nodes).map(([id, node]) => {
    const value = bytes * Number(valueAt(node, 'listed.disks') ?? 1);
    return [id, kept.has(`${NODES}.${id}.disk.capacity`) ? node : withSetting(node, { path: 'disk.capacity', value })];
  });
  const whole = withSetting(raw, { path: NODES, value: Object.fromEntries(resized) });
  const path = 'listing.isRoomAssumed';
  return valueAt(whole, path) ? withSetting(whole, { path, value: undefined }) : whole;
}
