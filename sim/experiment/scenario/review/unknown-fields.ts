import { parseByteSize, splitSize } from '../../../base/units.ts';
import { isObject } from '../../../input/fields.ts';
import { families } from '../../schema/scenario-schema.ts';
import { valueAt } from '../file/set-path.ts';
import { findRelatedSettings, type SettingMatch, suggestSettings, type UnknownFieldQuery } from './field-search.ts';
import { coerceToSchema } from './forms.ts';
import type { Correction, NameOrShapeIssue } from './issue.ts';
import {
  descriptionOf,
  fieldsOf,
  isWithin,
  nameOf,
  type Path,
  type SettingNode,
  selectedUnionMember,
  settingsBelow,
  taggedUnionMembers,
  toDottedPath,
  type ValidationRootNode,
} from './schema-nodes.ts';
import { interpretFieldAsChoice } from './unknown-choices.ts';

/** The settings of the cluster that a variant names without `set`. */
const OF_VARIANT = [...families, 'code'].map((name) => `cluster.${name}`);

/** Explains a field that its group does not have. An unknown group is explained field by field, if any is known. */
export function explainUnknownField(
  root: ValidationRootNode,
  group: SettingNode,
  name: string,
  value: unknown,
): NameOrShapeIssue[] {
  root.budget.spend('explain a field');
  const siblings = fieldsOf(group).filter((field) => nameOf(field) !== '$schema');
  const settings = searchedSettings(root, group);
  const choice = selectedUnionMember(group);
  const about = {
    kind: 'unknown-field',
    group: group.path,
    accepted: siblings.map(nameOf),
    owner: choice?.summary ? { name: choice.name, meaning: choice.summary } : undefined,
  } as const;

  const explain = (steps: Path, value: unknown): NameOrShapeIssue[] => {
    const path = [...group.path, ...steps];
    const sample = group.path[0] === 'sweep' && Array.isArray(value) ? value[0] : value;
    const search: UnknownFieldQuery = {
      name: toDottedPath(steps),
      value: sample,
      group: group.path,
      siblings,
      settings,
    };
    root.budget.spend('compare with a name', settings.length);
    const places = suggestSettings(search);
    const corrections = places
      .filter((place) => canTake(place, group, value))
      .map((place) => correctionTo(place, path, valueFor(place, root, path, value)));
    if (corrections.length > 0)
      return [{ ...about, path, corrections, remark: places.find(({ remark }) => remark)?.remark }];
    const chosen = group.path[0] === 'sweep' ? [] : interpretFieldAsChoice(search);
    if (chosen.length > 0)
      return [{ ...about, path, corrections: chosen.map((place) => correctionTo(place, path, place.value)) }];
    const parts = isObject(value)
      ? Object.entries(value).flatMap(([key, inner]) => explain([...steps, key], inner))
      : [];
    if (parts.some((part) => part.corrections.length > 0) || (parts.length > 0 && places.length > 0)) return parts;
    const near = findRelatedSettings(search);
    const nearest = near.places.map((place) => ({
      name: siblings.some(({ path }) => toDottedPath(path) === toDottedPath(place.path))
        ? nameOf(place)
        : toDottedPath(place.path),
      meaning: descriptionOf(place),
      fields: near.isNamed && fieldsOf(place).map(nameOf),
    }));
    return [{ ...about, path, corrections: [], nearest, remark: near.remark, isNamed: near.isNamed }];
  };
  return explain([name], value);
}

/**
 * The settings among which to search for an unknown field. Within a fault, a phase, a limit or a group of hosts, only
 * that entry's own fields are searched.
 */
function searchedSettings(root: ValidationRootNode, group: SettingNode): SettingNode[] {
  const [first = ''] = group.path;
  const isEntry = group.path.some((step) => /^\d+$/.test(step)) || ['slo', 'gate'].includes(first);
  if (
    isEntry ||
    (first === 'variants' && group.path.length > 3 && group.path[2] !== 'set') ||
    group.path.includes('overrides') ||
    group.path.includes('groups')
  )
    return settingsBelow(group);
  const hasCode = valueAt(root.value, 'cluster.code') !== undefined;
  const isInEffect = ({ path }: SettingNode) =>
    hasCode || group.path.includes('settings') || !path.includes('shardReads');
  const isPartOfVariant = first === 'variants' && group.path.length >= 3;
  return [...(isPartOfVariant ? settingsBelow(group) : []), ...settingsBelow(root).filter(isInEffect)];
}

/**
 * Whether a value can move to a setting without overwriting anything else that the user wrote. Under `set`, a group
 * would replace the scenario's whole group.
 */
function canTake(place: SettingNode, group: SettingNode, value: unknown): boolean {
  const isGroup = isObject(value) && taggedUnionMembers(place.schema).length === 0;
  if (group.path[0] === 'sweep') return true;
  if (group.path[0] === 'variants' && !isWithin(place.path, group.path)) return !isGroup || place.value === undefined;
  return place.value === undefined || isGroup || toDottedPath(place.path.slice(0, -1)) === toDottedPath(group.path);
}

/**
 * The value to suggest for a setting. A per-node size is multiplied by the node count for `cluster.stored`, which is a
 * total.
 */
function valueFor(place: SettingNode, root: ValidationRootNode, from: Path, written: unknown): unknown {
  const nodes = valueAt(root.value, 'cluster.data.count');
  const isOfEachNode = toDottedPath(place.path) === 'cluster.stored' && /\b(data|disk)\./.test(toDottedPath(from));
  if (!isOfEachNode || typeof nodes !== 'number' || parseByteSize(String(written)) === undefined) return written;
  const [count, unit] = splitSize(String(written));
  return `${Number((nodes * Number(count)).toPrecision(6))}${unit}`;
}

function correctionTo(place: SettingMatch, from: Path, written: unknown): Correction {
  const about = { meaning: descriptionOf(place), match: place.match };
  if (from[0] === 'sweep') return { ...about, path: ['sweep', toDottedPath(place.path)], value: written };
  const value = coerceToSchema({ ...place, value: written });
  if (from[0] !== 'variants' || place.path[0] === 'variants') return { ...about, path: place.path, value };
  const variant = from.slice(0, 2);
  const setting = toDottedPath(place.path);
  if (typeof written === 'number' && isObject(value))
    return { ...about, path: [...variant, 'set', `${setting}.count`], value: written };
  const field = OF_VARIANT.includes(setting) ? [nameOf(place)] : ['set', setting];
  return { ...about, path: [...variant, ...field], value };
}
