import { rebalancers } from '../../algorithms/rebalancers/registry.ts';
import { mapValues, propertiesOf } from '../../base/collections.ts';
import { parseByteSize } from '../../base/units.ts';
import { numericUnitAt } from '../../experiment/scenario/file/quantities.ts';
import { valueAt } from '../../experiment/scenario/file/set-path.ts';
import { isObject } from '../../input/fields.ts';
import { defaultNameOf, GROUPS } from './cluster-file.ts';
import type { ClusterConfig } from './config.ts';

/**
 * Migrates the sizes of a cluster file that a cluster already runs on. Before 0.11.0, `10gb` meant 10 GiB. A cluster
 * that holds that reading keeps it, also for a new node of the same size. Otherwise an upgrade would shrink disks,
 * change their weights, and move data.
 */
export function withHeldSizes(file: unknown, held: readonly ClusterConfig[]): unknown {
  const keptCapacities = capacitiesToKeep(file, held);
  const isShipped = rebalancers.has(String(valueAt(file, 'rebalancer.name')));
  const sizeAt = (path: string, text: string) => {
    const binary = binaryReadingOf(text);
    if (binary === undefined) return text;
    if (path.endsWith('.capacity')) return keptCapacities.has(path) ? binary : text;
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

function binaryReadingOf(size: unknown): number | undefined {
  return typeof size === 'string' ? parseByteSize(size.replace(/\/s$/, ''), 1024) : undefined;
}

/** The paths of the capacities that their nodes hold in 1,024s, and of new nodes that are written like those. */
function capacitiesToKeep(file: unknown, held: readonly ClusterConfig[]): ReadonlySet<string> {
  const paths = GROUPS.flatMap(({ field, role }) => {
    const written = valueAt(file, field);
    const nodes = (Array.isArray(written) ? written : []).map((node, position) => {
      const name = valueAt(node, 'name') ?? defaultNameOf(role, position);
      const known = held.flatMap((config) => config.nodes.filter((each) => each.name === name));
      const bytes = binaryReadingOf(valueAt(node, 'capacity'));
      const isHeld = known.some(({ capacity }) => capacity === bytes);
      return { path: `${field}.${position}.capacity`, bytes, isHeld, isNew: known.length === 0 };
    });
    const heldBytes = new Set(nodes.flatMap(({ bytes, isHeld }) => (isHeld ? [bytes] : [])));
    return nodes.flatMap(({ path, bytes, isHeld, isNew }) => (isHeld || (isNew && heldBytes.has(bytes)) ? path : []));
  });
  return new Set(paths);
}
