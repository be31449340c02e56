import { isObject } from '../../../input/fields.ts';
import { valueAt } from './set-path.ts';

/** Fields that say what kind of thing a group of settings describes. Its other fields mean nothing for another kind. */
const KIND_FIELDS = ['kind', 'name', 'trace', 'profile', 'loads'];

/** The paths of the single values in a setting. A list, an empty group and a loaded algorithm each count as one. */
export function leafPaths(path: string, value: unknown): string[] {
  if (!isObject(value) || 'toJSON' in value || Object.keys(value).length === 0) return [path];
  return Object.entries(value).flatMap(([field, each]) => leafPaths(`${path}.${field}`, each));
}

/**
 * Whether a variant has lost a value only because it replaced the value's group by one of the same kind, without
 * naming the value. An empty or absent group is taken as meant: that is how a variant turns a feature off.
 */
export function isLeftOut(path: string, scenario: unknown, variant: unknown): boolean {
  const steps = path.split('.');
  const field = steps.pop() ?? '';
  const group = valueAt(variant, steps.join('.'));
  if (!isObject(group) || Object.keys(group).length === 0 || field in group) return false;
  const isSameKind = (place: string) =>
    KIND_FIELDS.every((kind) => valueAt(scenario, `${place}.${kind}`) === valueAt(variant, `${place}.${kind}`));
  const places = [steps, ...(steps.at(-1) === 'options' ? [steps.slice(0, -1)] : [])];
  return valueAt(scenario, path) !== undefined && places.every((place) => isSameKind(place.join('.')));
}
