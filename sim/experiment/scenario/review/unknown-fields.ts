import { isObject } from '../../../input/fields.ts';
import { parseByteSize, splitSize } from '../../../units.ts';
import { families } from '../../schema/scenario-schema.ts';
import { valueAt } from '../file/set-path.ts';
import { meantSettings, nearestSettings, type Search, type SettingMatch } from './field-search.ts';
import { inRightForm } from './forms.ts';
import type { Correction, NameIssue } from './issue.ts';
import {
  choiceAt,
  choicesOf,
  dotted,
  fieldsOf,
  isWithin,
  meaningOf,
  nameOf,
  type Path,
  type Place,
  settingsBelow,
  type Top,
} from './outline.ts';
import { choicesNamedBy } from './unknown-choices.ts';

/** The settings of the cluster that a variant names without `set`. */
const OF_VARIANT = [...families, 'code'].map((name) => `cluster.${name}`);

/** Explains a field that its group does not have. An unknown group is explained field by field, if any is known. */
export function unknownField(top: Top, group: Place, name: string, value: unknown): NameIssue[] {
  const siblings = fieldsOf(group).filter((field) => nameOf(field) !== '$schema');
  const settings = searchedSettings(top, group);
  const choice = choiceAt(group);
  const about = {
    kind: 'unknown-field',
    group: group.path,
    accepted: siblings.map(nameOf),
    owner: choice?.summary ? { name: choice.name, meaning: choice.summary } : undefined,
  } as const;

  const explain = (steps: Path, value: unknown): NameIssue[] => {
    const path = [...group.path, ...steps];
    const sample = group.path[0] === 'sweep' && Array.isArray(value) ? value[0] : value;
    const search: Search = { name: dotted(steps), value: sample, group: group.path, siblings, settings };
    top.budget.spend('compare with a name', settings.length);
    const places = meantSettings(search);
    const corrections = places
      .filter((place) => canTake(place, group, value))
      .map((place) => correctionTo(place, path, valueFor(place, top, path, value)));
    if (corrections.length > 0)
      return [{ ...about, path, corrections, remark: places.find(({ remark }) => remark)?.remark }];
    const chosen = group.path[0] === 'sweep' ? [] : choicesNamedBy(search);
    if (chosen.length > 0)
      return [{ ...about, path, corrections: chosen.map((place) => correctionTo(place, path, place.value)) }];
    const parts = isObject(value)
      ? Object.entries(value).flatMap(([key, inner]) => explain([...steps, key], inner))
      : [];
    if (parts.some((part) => part.corrections.length > 0) || (parts.length > 0 && places.length > 0)) return parts;
    const near = nearestSettings(search);
    const nearest = near.places.map((place) => ({
      name: siblings.some(({ path }) => dotted(path) === dotted(place.path)) ? nameOf(place) : dotted(place.path),
      meaning: meaningOf(place),
      fields: near.isNamed && fieldsOf(place).map(nameOf),
    }));
    return [{ ...about, path, corrections: [], nearest, remark: near.remark, isNamed: near.isNamed }];
  };
  return explain([name], value);
}

/** The field of a fault, a phase or a limit is about that entry alone. */
function searchedSettings(top: Top, group: Place): Place[] {
  const [first = ''] = group.path;
  const isEntry = group.path.some((step) => /^\d+$/.test(step)) || ['slo', 'gate'].includes(first);
  if (
    isEntry ||
    (first === 'variants' && group.path.length > 3 && group.path[2] !== 'set') ||
    group.path.includes('overrides')
  )
    return settingsBelow(group);
  const isPartOfVariant = first === 'variants' && group.path.length >= 3;
  return [...(isPartOfVariant ? settingsBelow(group) : []), ...settingsBelow(top)];
}

/** A correction must overwrite nothing else that the user wrote. Under `set`, a group would replace the scenario's. */
function canTake(place: Place, group: Place, value: unknown): boolean {
  const isGroup = isObject(value) && choicesOf(place.schema).length === 0;
  if (group.path[0] === 'sweep') return true;
  if (group.path[0] === 'variants' && !isWithin(place.path, group.path)) return !isGroup || place.value === undefined;
  return place.value === undefined || isGroup || dotted(place.path.slice(0, -1)) === dotted(group.path);
}

/** A size that was written for each data node is multiplied for `cluster.stored`, which counts all of them. */
function valueFor(place: Place, top: Top, from: Path, written: unknown): unknown {
  const nodes = valueAt(top.value, 'cluster.data.count');
  const isOfEachNode = dotted(place.path) === 'cluster.stored' && /\b(data|disk)\./.test(dotted(from));
  if (!isOfEachNode || typeof nodes !== 'number' || parseByteSize(String(written)) === undefined) return written;
  const [count, unit] = splitSize(String(written));
  return `${Number((nodes * Number(count)).toPrecision(6))}${unit}`;
}

function correctionTo(place: SettingMatch, from: Path, written: unknown): Correction {
  const about = { meaning: meaningOf(place), match: place.match };
  if (from[0] === 'sweep') return { ...about, path: ['sweep', dotted(place.path)], value: written };
  const value = inRightForm({ ...place, value: written });
  if (from[0] !== 'variants' || place.path[0] === 'variants') return { ...about, path: place.path, value };
  const variant = from.slice(0, 2);
  const setting = dotted(place.path);
  if (typeof written === 'number' && isObject(value))
    return { ...about, path: [...variant, 'set', `${setting}.count`], value: written };
  const field = OF_VARIANT.includes(setting) ? [nameOf(place)] : ['set', setting];
  return { ...about, path: [...variant, ...field], value };
}
