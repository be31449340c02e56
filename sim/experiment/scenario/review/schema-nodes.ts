import { propertiesOf } from '../../../base/collections.ts';
import { firstToken } from '../../../base/names.ts';
import { isObject } from '../../../input/fields.ts';
import { isLoadField, loadFormOf } from '../../../traffic/schema.ts';
import { scenarioJsonSchema } from '../reference/json-schema.ts';
import {
  alternativesOf,
  definitionsOf,
  discriminatorOf,
  isSchema,
  refNameOf,
  type Schema,
} from '../reference/schema-parts.ts';
import { hasSameWords } from '../reference/words.ts';
import type { ValidationStepBudget } from './budget.ts';

/** Looks up what the JSON Schema allows at each path of an unvalidated scenario. */

/** The keys that lead to a value. A key of `set` or `sweep` contains dots, but counts as one segment. */
export type Path = readonly string[];

/** The groups whose entries the user names. */
export const USER_KEYED_PATHS = ['variants', 'traffic.loads'];

export interface SettingNode {
  readonly path: Path;
  readonly schema: Schema;
  /** The scenario's value at this path, if any. */
  readonly value: unknown;
}

/** The whole scenario under review. */
export interface ValidationRootNode extends SettingNode {
  readonly budget: ValidationStepBudget;
  /** The list entries in which earlier searches found no issue. */
  readonly cleared: Set<unknown>;
}

/** An algorithm or a kind that a setting can select. `tag` is the discriminating field: `name` or `kind`. */
export interface TaggedUnionMember {
  readonly tag: string;
  readonly name: string;
  readonly summary: string;
  readonly form: Schema;
}

let root: Schema | undefined;

export function rootNodeOf(scenario: unknown): SettingNode {
  root ??= scenarioJsonSchema();
  return { path: [], schema: root, value: scenario };
}

/** Caches the expansion of each schema, which a search for a name requests thousands of times. */
const knownForms = new WeakMap<Schema, readonly Schema[]>();

/** A schema, with the definitions that it refers to and all their alternatives. */
export function expandAlternatives(schema: Schema): readonly Schema[] {
  const known = knownForms.get(schema);
  if (known !== undefined) return known;
  const definition = definitionsOf(rootNodeOf({}).schema)[refNameOf(schema)];
  const forms = [schema, ...[definition, ...alternativesOf(schema)].filter(isSchema).flatMap(expandAlternatives)];
  knownForms.set(schema, forms);
  return forms;
}

export function acceptsType(schema: Schema, type: string): boolean {
  return expandAlternatives(schema).some((form) =>
    [form.type].flat().some((each) => each?.replace('integer', 'number') === type),
  );
}

export function descriptionOf({ schema }: SettingNode): string {
  return expandAlternatives(schema).find(({ description }) => description)?.description ?? '';
}

/** The enum values of a setting that match a word, ignoring case and separators. */
export function matchingEnumValues({ schema }: SettingNode, word: string): unknown[] {
  return expandAlternatives(schema)
    .flatMap((form) => form.enum ?? [])
    .filter((value) => hasSameWords(word, String(value)));
}

const knownChoices = new WeakMap<Schema, readonly TaggedUnionMember[]>();

export function taggedUnionMembers(schema: Schema): readonly TaggedUnionMember[] {
  return knownChoices.getOrInsertComputed(schema, () => choicesAmong(expandAlternatives(schema)));
}

function choicesAmong(forms: readonly Schema[]): TaggedUnionMember[] {
  return forms.flatMap((form) => {
    const [tag, name] = discriminatorOf(form.properties);
    if (tag === undefined || name === undefined) return [];
    const named = [form.properties?.[tag], ...forms].filter(isSchema).filter((each) => each.const === name);
    return { tag, name, form, summary: named.find(({ description }) => description)?.description ?? '' };
  });
}

/** The algorithm or kind that a value selects, or the default one if it selects none. */
export function selectedUnionMember({ schema, value }: SettingNode): TaggedUnionMember | undefined {
  return taggedUnionMembers(schema).find(({ tag, name, form }) => {
    const written = isObject(value) ? value[tag] : value;
    return written === undefined ? !form.required?.includes(tag) : written === name;
  });
}

/**
 * The object schema that applies to a value: that of the selected kind, or the one that has most of the value's fields.
 */
export function objectSchemaAt(place: SettingNode): Schema | undefined {
  if (!objectSchemas.has(place)) objectSchemas.set(place, chooseObjectSchema(place));
  return objectSchemas.get(place);
}

/** Cached, because each field of a group asks, and the choice takes a pass over all its fields. */
const objectSchemas = new WeakMap<SettingNode, Schema | undefined>();

function chooseObjectSchema(place: SettingNode): Schema | undefined {
  if (taggedUnionMembers(place.schema).length > 0) return selectedUnionMember(place)?.form;
  const written = isObject(place.value) ? Object.keys(place.value) : [];
  const known = ({ properties = {} }: Schema) => written.filter((name) => Object.hasOwn(properties, name)).length;
  const forms = expandAlternatives(place.schema).filter(({ type }) => type === 'object');
  const identified = isObject(place.value) ? formsOfTraffic(forms, place.value) : [];
  return (identified.length > 0 ? identified : forms).sort((a, b) => known(b) - known(a))[0];
}

/** The forms that the loader would try on this traffic. There are none if the value is no traffic. */
function formsOfTraffic(forms: readonly Schema[], value: object): Schema[] {
  if ('loads' in value) return forms.filter(({ required }) => required?.includes('loads'));
  const form = loadFormOf(value);
  // A name that no load has may be a misspelt `trace` or `profile`.
  const isOpen = form === 'generated' && !Object.keys(value).every(isLoadField);
  return isOpen ? [] : forms.filter(({ title }) => title === form);
}

/** Whether a field of a load is known, if perhaps only in another form of load. The loader explains such a mix. */
export function isKnownInLoads(place: SettingNode, name: string): boolean {
  const load = isObject(place.value) ? place.value : {};
  const forms = expandAlternatives(place.schema);
  return isLoadField(name) && !('loads' in load) && forms.some(({ title }) => title === loadFormOf(load));
}

/** The field or list item of that name; undefined if the schema allows none. */
export function childOf(place: SettingNode, name: string): SettingNode | undefined {
  const { properties = {}, additionalProperties } = objectSchemaAt(place) ?? {};
  const items = /^\d+$/.test(name) ? expandAlternatives(place.schema).find((form) => form.items)?.items : undefined;
  const schema = items ?? (Object.hasOwn(properties, name) ? properties[name] : additionalProperties);
  if (!isSchema(schema)) return undefined;
  const isWritten = typeof place.value === 'object' && Object.hasOwn(place.value ?? {}, name);
  return { path: [...place.path, name], schema, value: isWritten ? propertiesOf(place.value)[name] : undefined };
}

/** The named fields that a group may have. */
export function fieldsOf(place: SettingNode): SettingNode[] {
  return Object.keys(objectSchemaAt(place)?.properties ?? {}).flatMap((name) => childOf(place, name) ?? []);
}

/** Fields that are never suggested: evenkeel writes them itself, or they only describe the scenario. */
const UNSEARCHED = ['$schema', 'outages', 'listing', 'incident'];

/** All settings below a path, for the algorithms, kinds and loads that the scenario has. */
export function settingsBelow(place: SettingNode): SettingNode[] {
  const loads = place.path.at(-1) === 'loads' && isObject(place.value) ? Object.keys(place.value) : [];
  // An algorithm that is given as a bare name gets no suggestions of options, since they would overwrite the name.
  const fields = typeof place.value === 'string' ? [] : fieldsOf(place);
  return [...fields, ...loads.flatMap((name) => childOf(place, name) ?? [])]
    .filter((field) => !UNSEARCHED.includes(toDottedPath(field.path)))
    .flatMap((field) => [field, ...settingsBelow(field)]);
}

export function nameOf({ path }: Pick<SettingNode, 'path'>): string {
  return path.at(-1) ?? '';
}

export function toDottedPath(path: Path): string {
  return path.join('.');
}

export function commonPrefixLength(a: Path, b: Path): number {
  const parting = a.findIndex((step, i) => step !== b[i]);
  return parting < 0 ? a.length : parting;
}

export function isWithin(path: Path, outer: Path): boolean {
  return commonPrefixLength(outer, path) === outer.length;
}

/** Splits a dotted path by the keys that a value has, since those may hold dots themselves. */
export function splitPath(value: unknown, path: string): Path {
  if (path === '') return [];
  const step = firstToken(path, '.', typeof value === 'object' ? Object.keys(value ?? {}) : []);
  return [step, ...splitPath(propertiesOf(value)[step], path.slice(step.length + 1))];
}
