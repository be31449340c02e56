import { mapValues, propertiesOf } from '../../base/collections.ts';
import { parseByteSize } from '../../base/units.ts';
import { numericUnitAt } from '../../experiment/scenario/file/quantities.ts';
import { valueAt } from '../../experiment/scenario/file/set-path.ts';
import { isObject } from '../../input/fields.ts';
import type { ClusterConfig } from './config.ts';

/**
 * Migrates the sizes of a cluster file that a cluster already runs on. Before 0.11.0, `10gb` meant 10 GiB. A cluster
 * that holds that reading keeps it, also for a new node of the same size. Otherwise an upgrade would shrink disks,
 * change their weights, and move data.
 */
export function withHeldSizes(file: unknown, held: readonly ClusterConfig[]): unknown {
  const heldAt = (path: string): unknown[] => {
    if (/^(metadata|dataNodes)\.\d+\.capacity$/.test(path))
      return held.flatMap(({ nodes }) => nodes.flatMap(({ role, capacity }) => (role === 'gateway' ? [] : capacity)));
    return numericUnitAt(path) === undefined ? [] : held.map((config) => valueAt(config, path));
  };
  const keep = (value: unknown, path: readonly (string | number)[]): unknown => {
    if (Array.isArray(value)) return value.map((each, i) => keep(each, [...path, i]));
    if (isObject(value)) return mapValues(propertiesOf(value), (each, field) => keep(each, [...path, field]));
    const bytes = typeof value === 'string' ? parseByteSize(value.replace(/\/s$/, ''), 1024) : undefined;
    return bytes !== undefined && heldAt(path.join('.')).includes(bytes) ? bytes : value;
  };
  return keep(file, []);
}
