import { isObject } from '../../../input/fields.ts';
import { firstPiece } from '../../../names.ts';
import { scenarioJsonSchema } from '../reference/json-schema.ts';
import {
  alternativesOf,
  definitionOf,
  definitionsOf,
  discriminatorOf,
  isSchema,
  type Schema,
} from '../reference/schema-parts.ts';
import { isSameName } from '../reference/words.ts';
import type { Budget } from './budget.ts';

/** Says what the JSON Schema allows at each place of an unchecked scenario. */

/** The keys that lead to a value. A key of `set` or `sweep` has dots, and is one step. */
export type Path = readonly string[];

/** The groups whose entries the user names. */
export const NAMED_GROUPS = ['variants', 'traffic.loads'];

export interface Place {
  readonly path: Path;
  readonly schema: Schema;
  /** What the scenario has there, if anything. */
  readonly value: unknown;
}

/** The whole scenario under review. */
export interface Top extends Place {
  readonly budget: Budget;
  /** The entries of lists in which earlier searches found nothing. */
  readonly cleared: Set<unknown>;
}

/** An algorithm or a kind, by the field that names it. */
export interface Choice {
  readonly tag: string;
  readonly name: string;
  readonly summary: string;
  readonly form: Schema;
}

let root: Schema | undefined;

export function topOf(scenario: unknown): Place {
  root ??= scenarioJsonSchema();
  return { path: [], schema: root, value: scenario };
}

/** A search for a name asks for the forms of the same schemas thousands of times. */
const knownForms = new WeakMap<Schema, readonly Schema[]>();

/** A schema, with the definitions that it refers to and all their alternatives. */
export function formsOf(schema: Schema): readonly Schema[] {
  const known = knownForms.get(schema);
  if (known !== undefined) return known;
  const definition = definitionsOf(topOf({}).schema)[definitionOf(schema)];
  const forms = [schema, ...[definition, ...alternativesOf(schema)].filter(isSchema).flatMap(formsOf)];
  knownForms.set(schema, forms);
  return forms;
}

export function takes(schema: Schema, type: string): boolean {
  return formsOf(schema).some((form) => [form.type].flat().some((each) => each?.replace('integer', 'number') === type));
}

export function meaningOf({ schema }: Place): string {
  return formsOf(schema).find(({ description }) => description)?.description ?? '';
}

/** The value that a word spells, if the place has a fixed list of values. */
export function valuesNamed({ schema }: Place, word: string): unknown[] {
  return formsOf(schema)
    .flatMap((form) => form.enum ?? [])
    .filter((value) => isSameName(word, String(value)));
}

const knownChoices = new WeakMap<Schema, readonly Choice[]>();

export function choicesOf(schema: Schema): readonly Choice[] {
  const choices = knownChoices.get(schema) ?? choicesAmong(formsOf(schema));
  knownChoices.set(schema, choices);
  return choices;
}

function choicesAmong(forms: readonly Schema[]): Choice[] {
  return forms.flatMap((form) => {
    const [tag, name] = discriminatorOf(form.properties);
    if (tag === undefined || name === undefined) return [];
    const named = [form.properties?.[tag], ...forms].filter(isSchema).filter((each) => each.const === name);
    return { tag, name, form, summary: named.find(({ description }) => description)?.description ?? '' };
  });
}

/** The choice that a value names, or that applies if it names none. */
export function choiceAt({ schema, value }: Place): Choice | undefined {
  return choicesOf(schema).find(({ tag, name, form }) => {
    const written = isObject(value) ? value[tag] : value;
    return written === undefined ? !form.required?.includes(tag) : written === name;
  });
}

/** The form of group that is meant at a place: the chosen one, or the one that has most of the written fields. */
export function groupAt(place: Place): Schema | undefined {
  if (choicesOf(place.schema).length > 0) return choiceAt(place)?.form;
  const written = isObject(place.value) ? Object.keys(place.value) : [];
  const known = ({ properties = {} }: Schema) => written.filter((name) => Object.hasOwn(properties, name)).length;
  return formsOf(place.schema)
    .filter(({ type }) => type === 'object')
    .sort((a, b) => known(b) - known(a))[0];
}

/** The field or item of that name; undefined if there can be none. */
export function childOf(place: Place, name: string): Place | undefined {
  const { properties = {}, additionalProperties } = groupAt(place) ?? {};
  const items = /^\d+$/.test(name) ? formsOf(place.schema).find((form) => form.items)?.items : undefined;
  const schema = items ?? (Object.hasOwn(properties, name) ? properties[name] : additionalProperties);
  if (!isSchema(schema)) return undefined;
  const isWritten = typeof place.value === 'object' && Object.hasOwn(place.value ?? {}, name);
  return { path: [...place.path, name], schema, value: isWritten ? Object(place.value)[name] : undefined };
}

/** The named fields that a group may have. */
export function fieldsOf(place: Place): Place[] {
  return Object.keys(groupAt(place)?.properties ?? {}).flatMap((name) => childOf(place, name) ?? []);
}

/** evenkeel writes these itself, or they only describe the scenario. */
const UNSEARCHED = ['$schema', 'outages', 'listing', 'incident'];

/** All settings below a place, for the algorithms, kinds and loads that the scenario has. */
export function settingsBelow(place: Place): Place[] {
  const loads = place.path.at(-1) === 'loads' && isObject(place.value) ? Object.keys(place.value) : [];
  // Options would overwrite a bare name.
  const fields = typeof place.value === 'string' ? [] : fieldsOf(place);
  return [...fields, ...loads.flatMap((name) => childOf(place, name) ?? [])]
    .filter((field) => !UNSEARCHED.includes(dotted(field.path)))
    .flatMap((field) => [field, ...settingsBelow(field)]);
}

export function nameOf({ path }: Pick<Place, 'path'>): string {
  return path.at(-1) ?? '';
}

export function dotted(path: Path): string {
  return path.join('.');
}

export function sharedSteps(a: Path, b: Path): number {
  const parting = a.findIndex((step, i) => step !== b[i]);
  return parting < 0 ? a.length : parting;
}

export function isWithin(path: Path, outer: Path): boolean {
  return sharedSteps(outer, path) === outer.length;
}

/** Splits a dotted path by the keys that a value has, since those may hold dots themselves. */
export function stepsOf(value: unknown, path: string): Path {
  if (path === '') return [];
  const step = firstPiece(path, '.', typeof value === 'object' ? Object.keys(value ?? {}) : []);
  return [step, ...stepsOf(Object(value)[step], path.slice(step.length + 1))];
}
