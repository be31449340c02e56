import { rebalancers } from '../../algorithms/rebalancers/registry.ts';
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
  const capacities = held.flatMap(({ nodes }) =>
    nodes.flatMap((node) => (node.role === 'gateway' ? [] : node.capacity)),
  );
  const isShipped = rebalancers.has(String(valueAt(file, 'rebalancer.name')));
  const sizeAt = (path: string, text: string) => {
    const binary = parseByteSize(text.replace(/\/s$/, ''), 1024);
    if (binary === undefined) return text;
    if (/^(metadata|dataNodes)\.\d+\.capacity$/.test(path)) return capacities.includes(binary) ? binary : text;
    const unit = numericUnitAt(path);
    if (!unit?.name.startsWith('size')) return text;
    const heldValues = held.map((config) => valueAt(config, path));
    if (!path.startsWith('rebalancer.') || !isShipped) return heldValues.includes(binary) ? binary : text;
    // Options were stored as they were written. Storing numbers tells a new cluster from such an old one.
    const bytes = unit.read(text) ?? binary;
    if (bytes === binary) return text;
    return heldValues.includes(binary) || heldValues.includes(text) ? binary : bytes;
  };
  const keep = (value: unknown, path: readonly (string | number)[]): unknown => {
    if (typeof value === 'string') return sizeAt(path.join('.'), value);
    if (Array.isArray(value)) return value.map((each, i) => keep(each, [...path, i]));
    return isObject(value) ? mapValues(propertiesOf(value), (each, field) => keep(each, [...path, field])) : value;
  };
  return keep(file, []);
}
