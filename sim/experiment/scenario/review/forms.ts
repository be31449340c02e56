import { propertiesOf } from '../../../base/collections.ts';
import { isObject } from '../../../input/fields.ts';
import { EFFECTIVELY_UNLIMITED } from '../../schema/backfill-rate.ts';
import { numericUnitAt } from '../file/quantities.ts';
import type { Schema } from '../reference/schema-parts.ts';
import { isVariantRootPath } from './draft.ts';
import {
  acceptsType,
  expandAlternatives,
  nameOf,
  objectSchemaAt,
  type SettingNode,
  taggedUnionMembers,
  toDottedPath,
} from './schema-nodes.ts';

/**
 * Converts a value to the form that its schema expects, such as `{ count: 9 }` for `9`. Returns the value unchanged if
 * no conversion is known.
 */
export function coerceToSchema(place: SettingNode): unknown {
  const { schema, value } = place;
  if (Array.isArray(value)) return acceptsType(schema, 'array') ? value : (byName(place, value) ?? value);
  if (typeof value === 'string' && acceptsType(schema, 'number')) return numberIn(place, value) ?? value;
  if (value === null && isVariantRootPath(place.path)) return {};
  if (toDottedPath(place.path) === 'traffic' && areLoads(value)) return { loads: value };
  if (value === null || value === undefined || acceptsType(schema, typeof value)) return value;
  const items = expandAlternatives(schema).find((form) => form.items)?.items;
  if (isObject(items)) return acceptsType(items, typeof value) ? [value] : value;
  if (typeof value === 'string' && taggedUnionMembers(schema).length > 0 && /^[a-z][\w-]*$/i.test(value)) {
    const usual = expandAlternatives(schema).find((form) => propertiesOf(form.default)['kind'] === value)?.default;
    return usual ?? { kind: value };
  }
  const group = objectSchemaAt({ ...place, value: {} });
  if (typeof value === 'number' && group?.properties?.['count'] !== undefined) return { count: value };
  return value === true && group?.properties !== undefined && group.required === undefined ? {} : value;
}

/**
 * Whether the schema accepts the value after conversion. The contents of groups and lists, and the names of algorithms
 * and kinds, are checked later.
 */
export function fitsSchemaAfterCoercion(place: SettingNode): boolean {
  const value = coerceToSchema(place);
  if (Array.isArray(value)) return acceptsType(place.schema, 'array');
  if (value === null || !acceptsType(place.schema, typeof value)) return false;
  if (typeof value === 'object' || taggedUnionMembers(place.schema).length > 0) return true;
  const unit = numericUnitAt(toDottedPath(place.path));
  if (typeof value === 'string' && unit !== undefined) return unit.read(value) !== undefined;
  return expandAlternatives(place.schema).some(
    (form) => form.type && acceptsType(form, typeof value) && allows(form, value),
  );
}

function allows(form: Schema, value: unknown): boolean {
  const { minimum = -Infinity, maximum = Infinity, pattern = '' } = form;
  const listed = form.const === undefined ? form.enum : [form.const];
  if (listed !== undefined) return listed.some((each) => each === value);
  return typeof value === 'number' ? value >= minimum && value <= maximum : new RegExp(pattern).test(String(value));
}

/** Converts a list of named items, as other tools write them, to the group by name that variants and loads need. */
function byName({ path }: SettingNode, items: readonly unknown[]): object | undefined {
  const named = items.filter(isObject).filter(({ name }) => typeof name === 'string');
  if (named.length === 0 || named.length < items.length) return undefined;
  const group = Object.fromEntries(named.map(({ name, ...fields }) => [name, fields]));
  return toDottedPath(path) === 'traffic' ? { loads: group } : group;
}

function areLoads(value: unknown): boolean {
  const isLoad = (load: unknown) =>
    isObject(load) && ['rate', 'keys', 'trace', 'profile'].some((field) => field in load);
  return isObject(value) && !('loads' in value) && Object.keys(value).length > 0 && Object.values(value).every(isLoad);
}

function numberIn(place: SettingNode, text: string): number | undefined {
  if (/^(unlimited|infinite|never)$/.test(text) && /(Ms|PerS(econd)?)$/.test(nameOf(place)))
    return EFFECTIVELY_UNLIMITED;
  const [, digits] = /^(\d+(?:\.\d+)?) ?(?:x|×|[rq]ps|(?:req|ops)?\/s)?$/.exec(text) ?? [];
  return digits === undefined || acceptsType(place.schema, 'string') ? undefined : Number(digits);
}
