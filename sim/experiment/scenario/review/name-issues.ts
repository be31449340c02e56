import { isDefinition } from '../../../algorithms/algorithm.ts';
import { propertiesOf } from '../../../base/collections.ts';
import { isObject } from '../../../input/fields.ts';
import { allFigureLabels } from '../../../record/loads.ts';
import { isArrayOrPlainObject, isPluginPath } from '../../custom/load-plugins.ts';
import { valueAt } from '../file/set-path.ts';
import { hasSameWords } from '../reference/words.ts';
import { ValidationStepBudget } from './budget.ts';
import { withValue } from './draft.ts';
import { coerceToSchema } from './forms.ts';
import type { NameOrShapeIssue } from './issue.ts';
import { misplacedPartsOf } from './misplaced-parts.ts';
import {
  childOf,
  fieldsOf,
  isKnownInLoads,
  nameOf,
  objectSchemaAt,
  rootNodeOf,
  type SettingNode,
  selectedUnionMember,
  splitPath,
  taggedUnionMembers,
  toDottedPath,
  type ValidationRootNode,
} from './schema-nodes.ts';
import { explainUnknownChoice, suggestChoices } from './unknown-choices.ts';
import { explainUnknownField } from './unknown-fields.ts';

/** The loader accepts the simulator's name for a fault's duration, which the schema does not advertise. */
const UNLISTED_FIELD = /\bfaults\.\d+\.durationMs$/;

/** What other tools call the field that names a kind or an algorithm. */
const TAGS = ['kind', 'name', 'type', 'action'];

/**
 * Finds the first unknown name or wrongly shaped value in a scenario; an unknown group yields several issues. The
 * search stops there, because the correction may change what the rest means.
 */
export function findNextNameOrShapeIssues(
  scenario: unknown,
  budget = new ValidationStepBudget(),
  cleared = new Set<unknown>(),
): readonly NameOrShapeIssue[] {
  const top = { ...rootNodeOf(scenario), budget, cleared };
  const [first = []] = isObject(scenario) ? nameIssuesAt(top, top) : [];
  return first;
}

function* nameIssuesAt(
  root: ValidationRootNode,
  place: SettingNode,
  parent: SettingNode = root,
): Generator<NameOrShapeIssue[]> {
  const { path, value } = place;
  if (value === undefined || isDefinition(value)) return;
  root.budget.spend('visit a value');
  const reformed = coerceToSchema(place);
  if (!Object.is(reformed, value))
    yield [{ kind: 'wrong-form', path, found: value, corrections: [{ path, value: reformed }] }];
  if (taggedUnionMembers(place.schema).length > 0 && selectedUnionMember(place) === undefined)
    yield* choiceNameIssues(root, place, parent);
  if (!isArrayOrPlainObject(value)) return;
  if (Array.isArray(value)) return yield* entryNameIssues(root, place, value);
  root.budget.spend('pass a field', Object.keys(value).length);
  const isByPath = toDottedPath(path) === 'sweep' || (path[0] === 'variants' && path[2] === 'set' && path.length === 3);
  if (isByPath && isObject(value)) return yield* pathNameIssues(root, place, value);
  yield* misplacedPartsOf(place, root.value);
  if (toDottedPath(path) === 'slo') yield* misspeltFigures(root, value);
  const isClosed = isObject(value) && objectSchemaAt(place)?.additionalProperties === false;
  for (const [name, inner] of isClosed ? Object.entries(value) : [])
    if (
      childOf(place, name) === undefined &&
      !isKnownInLoads(place, name) &&
      !UNLISTED_FIELD.test(toDottedPath([...path, name]))
    )
      yield explainUnknownField(root, place, name, inner);
  // In the schema's order, cluster and traffic are corrected before the faults and variants that refer to them.
  const children = isClosed ? fieldsOf(place) : Object.keys(value).flatMap((name) => childOf(place, name) ?? []);
  for (const child of children) yield* nameIssuesAt(root, child, place);
}

/**
 * Searches the entries of a list. The caller stops at the first issue, so an entry that was passed is remembered as
 * valid.
 */
function* entryNameIssues(
  root: ValidationRootNode,
  list: SettingNode,
  entries: readonly unknown[],
): Generator<NameOrShapeIssue[]> {
  root.budget.spend('pass an entry', entries.length);
  for (const [position, entry] of entries.entries()) {
    const place = root.cleared.has(entry) ? undefined : childOf(list, String(position));
    if (place === undefined) continue;
    yield* nameIssuesAt(root, place, list);
    if (isObject(entry)) root.cleared.add(entry);
  }
}

function* choiceNameIssues(
  root: ValidationRootNode,
  place: SettingNode,
  parent: SettingNode,
): Generator<NameOrShapeIssue[]> {
  const { path, value } = place;
  const choices = taggedUnionMembers(place.schema);
  const tag = choices[0]?.tag ?? '';
  const found = isObject(value) ? value[tag] : value;
  // Where a kind is expected, a bare string is a time or a size. Where an algorithm is expected, it may be a file.
  if (typeof found === 'string' && (tag === 'name' ? !isPluginPath(found) : isObject(value)))
    yield [explainUnknownChoice(root, place, found)];
  if (found !== undefined || !isObject(value)) return;
  const [field, name] =
    Object.entries(value).find(
      ([key, inner]) => typeof inner === 'string' && (TAGS.includes(key) || suggestChoices(inner, choices).length > 0),
    ) ?? [];
  if (field !== undefined)
    yield [
      {
        kind: 'unknown-field',
        path: [...path, field],
        accepted: [],
        corrections: [{ path: [...path, tag], value: name }],
      },
    ];
  if (tag !== 'name') return;
  // If no algorithm is named, the fields may be settings of the store, as in `rebalancer: { bandwidth }`.
  const parts = Object.entries(value).flatMap(([key, inner]) =>
    explainUnknownField(root, parent, `${nameOf(place)}.${key}`, inner).map((part) => ({
      ...part,
      path: [...path, key, ...part.path.slice(path.length)],
    })),
  );
  if (parts.some(({ corrections }) => corrections.length > 0)) yield parts;
}

/**
 * Finds figure names under `slo` that are merely spelt differently. Other unknown names are left to the loader, which
 * also knows the custom figures.
 */
function* misspeltFigures({ value: scenario, budget }: ValidationRootNode, slo: object): Generator<NameOrShapeIssue[]> {
  if (valueAt(scenario, 'figures') !== undefined) return;
  const figures = [...allFigureLabels(Object.keys(propertiesOf(valueAt(scenario, 'traffic.loads')))).keys()];
  for (const [name, limit] of Object.entries(slo).filter(([name]) => !figures.includes(name))) {
    // The figures of a load or an operation may be written as a group.
    const inner = isObject(limit) ? Object.entries(limit).map(([key, value]) => ({ steps: [name, key], value })) : [];
    for (const { steps, value } of [{ steps: [name], value: limit }, ...inner]) {
      budget.spend('compare with a name', figures.length);
      const corrections = figures
        .filter((figure) => hasSameWords(toDottedPath(steps), figure))
        .map((figure) => ({ path: ['slo', figure], value }));
      if (corrections.length > 0)
        yield [{ kind: 'unknown-field', path: ['slo', ...steps], group: ['slo'], accepted: [], corrections }];
    }
  }
}

/** Finds issues under `set` or `sweep`, whose keys are paths from the root of the scenario. */
function* pathNameIssues(
  root: ValidationRootNode,
  group: SettingNode,
  values: Readonly<Record<string, unknown>>,
): Generator<NameOrShapeIssue[]> {
  const isSweep = nameOf(group) === 'sweep';
  // All values are applied first, because one of them may select the kind to which another belongs.
  const applied = Object.entries(isSweep ? {} : values).reduce(
    (all, [key, value]) => withValue(all, splitPath(all, key), value),
    root.value,
  );
  for (const [key, value] of Object.entries(values)) {
    const place = follow(rootNodeOf(applied), splitPath(applied, key));
    if (place === undefined) yield explainUnknownField(root, group, key, value);
    else if (!isSweep) yield* nameIssuesAt(root, { ...place, path: [...group.path, key], value }, group);
  }
}

/**
 * Follows a path through the schema. Anything below an algorithm or a kind is accepted and left to the loader, since
 * variants may change those.
 */
function follow(place: SettingNode, [step, ...rest]: readonly string[]): SettingNode | undefined {
  if (step === undefined) return place;
  if (
    taggedUnionMembers(place.schema).length > 0 ||
    toDottedPath(place.path) === 'variants' ||
    toDottedPath(place.path) === 'slo'
  )
    return { ...place, schema: {} };
  const child = childOf(place, step);
  if (child === undefined) return isKnownInLoads(place, step) ? { ...place, schema: {} } : undefined;
  // A name that the user chooses may have dots, as the kinds under `costs` do.
  return nameOf(child) === 'costs' ? { ...child, schema: {} } : follow(child, rest);
}
