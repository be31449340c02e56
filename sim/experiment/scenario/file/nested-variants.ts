import { isObject } from '../../../input/fields.ts';
import { isAtOrBelow } from './override.ts';
import { type SettingAssignment, valueAt, withSetting } from './set-path.ts';

/** The parts of a scenario that a variant may have as its own fields, nested or as paths. */
export const NESTED_FIELDS = ['cluster', 'traffic', 'faults', 'duration', 'warmup'] as const;

/** A mix has relative weights, and the names of costs have dots, so neither is merged field by field. */
const WHOLE_GROUPS = /\.(mix|costs)$/;
const ALGORITHMS = /\.(balancer|placement|rebalancer)$/;

/** Moves what variants write like the scenario into their `set`, value by value. */
export function withNestedVariantsAsSettings(variants: unknown, scenario: unknown): unknown {
  if (!isObject(variants)) return variants;
  const isNested = (path: string) => isAtOrBelow({ path }, ...NESTED_FIELDS);
  const changed = Object.entries(variants).flatMap(([name, variant]) => {
    if (!isObject(variant) || !Object.keys(variant).some(isNested) || !isObject(variant['set'] ?? {})) return [];
    const fields = Object.entries(variant);
    const plain = { variants: { own: Object.fromEntries(fields.filter(([path]) => !isNested(path))) } };
    const merged = fields
      .flatMap(([path, value]) => (isNested(path) ? settingsOf(path, value, scenario) : []))
      .reduce<unknown>((all, { path, value }) => withSetting(all, { path: `variants.own.set.${path}`, value }), plain);
    return [[name, valueAt(merged, 'variants.own')]];
  });
  return changed.length === 0 ? variants : { ...variants, ...Object.fromEntries(changed) };
}

function settingsOf(path: string, value: unknown, scenario: unknown): SettingAssignment[] {
  if (value === undefined) return [];
  const present = valueAt(scenario, path);
  // The scenario's code would overrule a number of copies.
  if (path === 'cluster.replication' && valueAt(scenario, 'cluster.code')) return [{ path: 'cluster.code', value }];
  if (!isObject(value) || replacesGroup(path, value, present)) return [{ path, value }];
  if (ALGORITHMS.test(path) && typeof present === 'string') return [{ path, value: { name: present, ...value } }];
  // The kind is the scenario's own, and setting that of a disk would reset its speeds.
  const { kind: _, ...fields } = value;
  return Object.entries(fields).flatMap(([field, inner]) => settingsOf(`${path}.${field}`, inner, scenario));
}

/** Whether a group is of another kind than the scenario's, whose other fields would then not fit. */
function replacesGroup(path: string, group: Readonly<Record<string, unknown>>, present: unknown): boolean {
  const introduces = (field: string) => field in group && valueAt(present, field) === undefined;
  return (
    WHOLE_GROUPS.test(path) ||
    (ALGORITHMS.test(path) && Object.keys(group).some((field) => field !== 'options')) ||
    ('kind' in group && group['kind'] !== valueAt(present, 'kind')) ||
    ['trace', 'profile'].some(introduces) ||
    (present === undefined && Object.keys(group).length === 0)
  );
}
