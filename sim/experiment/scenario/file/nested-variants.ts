import { mapValues, propertiesOf } from '../../../base/collections.ts';
import { isObject } from '../../../input/fields.ts';
import { type Warning, warning } from '../../warning.ts';
import { isAtOrBelow } from './override.ts';
import { type SettingAssignment, valueAt, withSetting } from './set-path.ts';

/** The parts of a scenario that a variant may have as its own fields, nested or as paths. */
export const NESTED_FIELDS = ['cluster', 'traffic', 'faults', 'duration', 'warmup'] as const;

/** A mix has relative weights, and the names of costs have dots, so neither is merged field by field. */
const WHOLE_GROUPS = /\.(mix|costs)$/;
const ALGORITHMS = /\.(balancer|placement|rebalancer)$/;

/**
 * Moves what variants write like the scenario into their `set`, value by value. What is merged depends on the
 * scenario's own values, so the command line must have changed those already.
 */
export function withNestedVariantsAsSettings(scenario: unknown): unknown {
  const variants = valueAt(scenario, 'variants');
  if (!isObject(variants)) return scenario;
  return withSetting(scenario, { path: 'variants', value: mapValues(variants, (each) => unnested(each, scenario)) });
}

/** Other nested fields merge, so a variant with a new kind of fault may mean to add it to those of the scenario. */
export function replacedFaultWarnings(scenario: unknown): Warning[] {
  const shared = faultKindsOf(scenario);
  return Object.entries(propertiesOf(valueAt(scenario, 'variants'))).flatMap(([name, variant]) => {
    const own = faultKindsOf(variant);
    const kinds = shared.filter((kind) => !own.includes(kind));
    const isAddition = kinds.length > 0 && own.some((kind) => !shared.includes(kind));
    return isAddition ? warning(`variants.${name}`, 'faults-replaced', { kinds }) : [];
  });
}

function faultKindsOf(owner: unknown): string[] {
  const faults = valueAt(owner, 'faults');
  return Array.isArray(faults) ? [...new Set(faults.map((fault) => String(valueAt(fault, 'kind'))))] : [];
}

function unnested(variant: unknown, scenario: unknown): unknown {
  const isNested = (path: string) => isAtOrBelow({ path }, ...NESTED_FIELDS);
  if (!isObject(variant) || !Object.keys(variant).some(isNested) || !isObject(variant['set'] ?? {})) return variant;
  const fields = Object.entries(variant);
  const plain = { variants: { own: Object.fromEntries(fields.filter(([path]) => !isNested(path))) } };
  const withAlgorithms = fields
    .map(([field, value]) => ({ path: `cluster.${field}`, value }))
    .filter(({ path }) => ALGORITHMS.test(path))
    .reduce(withSetting, scenario);
  const merged = fields
    .flatMap(([path, value]) => (isNested(path) ? settingsOf(path, value, withAlgorithms) : []))
    .map(({ path, value }) => ({ path: `variants.own.set.${path}`, value }))
    // `--set variants.NAME.set.…` has the last word.
    .filter(({ path }) => valueAt(plain, path) === undefined)
    .reduce<unknown>(withSetting, plain);
  return valueAt(merged, 'variants.own');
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
    ['trace', 'profile', 'loads'].some(introduces) ||
    (present === undefined && Object.keys(group).length === 0)
  );
}
