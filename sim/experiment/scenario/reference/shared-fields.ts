import { definitionsOf, isSchema, type Schema } from './schema-parts.ts';

/** Shorter field schemas are not shared, since a reference would be almost as long. */
const MIN_SHARED_LENGTH = 80;

/** Shrinks a JSON Schema: a field that occurs in several places becomes one definition, named after the field. */
export function deduplicateSchemaFields(root: Schema): Schema {
  const uses = new Map<string, number>();
  mapFields(root, function count(field) {
    const text = JSON.stringify(field);
    uses.set(text, (uses.get(text) ?? 0) + 1);
    return uses.get(text) === 1 ? mapFields(field, count) : field;
  });

  const ids = new Map<string, string>();
  const shared: Record<string, Schema> = {};
  const result = mapFields(root, function share(field, name): Schema {
    const text = JSON.stringify(field);
    const inner = mapFields(field, share);
    if (uses.get(text) === 1 || text.length < MIN_SHARED_LENGTH) return inner;
    let free = name;
    for (let n = 2; free in shared || free in definitionsOf(root); n++) free = `${name}${n}`;
    const id = ids.getOrInsertComputed(text, () => free);
    shared[id] = inner;
    return { $ref: `#/definitions/${id}` };
  });
  return { ...result, definitions: { ...definitionsOf(result), ...shared } };
}

/** Applies `change` to the outermost fields of every object that a schema describes. */
function mapFields(schema: Schema, change: (field: Schema, name: string) => Schema): Schema {
  const mapValues = (object: Schema, map: (value: unknown, key: string) => unknown): Schema =>
    Object.fromEntries(Object.entries(object).map(([key, value]) => [key, map(value, key)]));
  return mapValues(schema, function walk(value, key): unknown {
    if (Array.isArray(value)) return value.map((each) => walk(each, key));
    if (!isSchema(value)) return value;
    if (key !== 'properties') return mapValues(value, walk);
    return mapValues(value, (field, name) => (isSchema(field) ? change(field, name) : field));
  });
}
