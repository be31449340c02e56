import { isObject } from '../../../input/fields.ts';
import { UNLIMITED } from '../../schema/backfill-rate.ts';
import { plainUnit } from '../file/quantities.ts';
import type { Schema } from '../reference/schema-parts.ts';
import { isVariant } from './draft.ts';
import { choicesOf, dotted, formsOf, groupAt, nameOf, type Place, takes } from './outline.ts';

/** The value in the form that its place takes, such as `{ count: 9 }` for `9`. The same value if none is known. */
export function inRightForm(place: Place): unknown {
  const { schema, value } = place;
  if (Array.isArray(value)) return takes(schema, 'array') ? value : (byName(place, value) ?? value);
  if (typeof value === 'string' && takes(schema, 'number')) return numberIn(place, value) ?? value;
  if (value === null && isVariant(place.path)) return {};
  if (dotted(place.path) === 'traffic' && areLoads(value)) return { loads: value };
  if (value === null || value === undefined || takes(schema, typeof value)) return value;
  const items = formsOf(schema).find((form) => form.items)?.items;
  if (isObject(items)) return takes(items, typeof value) ? [value] : value;
  if (typeof value === 'string' && choicesOf(schema).length > 0 && /^[a-z][\w-]*$/i.test(value)) {
    const usual = formsOf(schema).find((form) => Object(form.default).kind === value)?.default;
    return usual ?? { kind: value };
  }
  const group = groupAt({ ...place, value: {} });
  if (typeof value === 'number' && group?.properties?.['count'] !== undefined) return { count: value };
  return value === true && group?.properties !== undefined && group.required === undefined ? {} : value;
}

/** Whether a place takes a value. The contents of a group or a list, and the name of a choice, are reviewed later. */
export function fits(place: Place): boolean {
  const value = inRightForm(place);
  if (Array.isArray(value)) return takes(place.schema, 'array');
  if (value === null || !takes(place.schema, typeof value)) return false;
  if (typeof value === 'object' || choicesOf(place.schema).length > 0) return true;
  const unit = plainUnit(dotted(place.path));
  if (typeof value === 'string' && unit !== undefined) return unit.read(value) !== undefined;
  return formsOf(place.schema).some((form) => form.type && takes(form, typeof value) && allows(form, value));
}

function allows(form: Schema, value: unknown): boolean {
  const { minimum = -Infinity, maximum = Infinity, pattern = '' } = form;
  const listed = form.const === undefined ? form.enum : [form.const];
  if (listed !== undefined) return listed.some((each) => each === value);
  return typeof value === 'number' ? value >= minimum && value <= maximum : new RegExp(pattern).test(String(value));
}

/** Variants and loads are groups by name, where other tools have lists. */
function byName({ path }: Place, items: readonly unknown[]): object | undefined {
  const named = items.filter(isObject).filter(({ name }) => typeof name === 'string');
  if (named.length === 0 || named.length < items.length) return undefined;
  const group = Object.fromEntries(named.map(({ name, ...fields }) => [name, fields]));
  return dotted(path) === 'traffic' ? { loads: group } : group;
}

function areLoads(value: unknown): boolean {
  const isLoad = (load: unknown) =>
    isObject(load) && ['rate', 'keys', 'trace', 'profile'].some((field) => field in load);
  return isObject(value) && !('loads' in value) && Object.keys(value).length > 0 && Object.values(value).every(isLoad);
}

function numberIn(place: Place, text: string): number | undefined {
  if (/^(unlimited|infinite|never)$/.test(text) && /(Ms|PerS(econd)?)$/.test(nameOf(place))) return UNLIMITED;
  const [, digits] = /^(\d+(?:\.\d+)?) ?(?:x|×|[rq]ps|(?:req|ops)?\/s)?$/.exec(text) ?? [];
  return digits === undefined || takes(place.schema, 'string') ? undefined : Number(digits);
}
