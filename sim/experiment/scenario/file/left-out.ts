import { isObject } from '../../../input/fields.ts';
import { valueAt } from './set-path.ts';

/** The fields that determine the kind of a group of settings. The group's other fields apply only to that kind. */
const KIND_FIELDS = ['kind', 'name', 'trace', 'profile', 'loads'];

/** The paths of a setting's leaf values. A list, an empty group and a loaded algorithm each count as one leaf. */
export function leafPaths(path: string, value: unknown): string[] {
  if (!isObject(value) || 'toJSON' in value || Object.keys(value).length === 0) return [path];
  return Object.entries(value).flatMap(([field, each]) => leafPaths(`${path}.${field}`, each));
}

/**
 * Whether a variant drops a value by omission: it replaces the value's group with one of the same kind that lacks the
 * value. An empty or absent group counts as deliberate, since that is how a variant turns a feature off.
 */
export function isOmittedByVariant(path: string, scenario: unknown, variant: unknown): boolean {
  const steps = path.split('.');
  const field = steps.pop() ?? '';
  const group = valueAt(variant, steps.join('.'));
  if (!isObject(group) || Object.keys(group).length === 0 || field in group) return false;
  const isSameKind = (place: string) =>
    KIND_FIELDS.every((kind) => valueAt(scenario, `${place}.${kind}`) === valueAt(variant, `${place}.${kind}`));
  const places = [steps, ...(steps.at(-1) === 'options' ? [steps.slice(0, -1)] : [])];
  return valueAt(scenario, path) !== undefined && places.every((place) => isSameKind(place.join('.')));
}
