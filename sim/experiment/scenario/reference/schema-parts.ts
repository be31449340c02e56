import type { z } from 'zod';

export type Schema = z.core.JSONSchema.JSONSchema;

export function isSchema(value: unknown): value is Schema {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function definitionsOf(root: Schema): Readonly<Record<string, unknown>> {
  return isSchema(root['definitions']) ? root['definitions'] : {};
}

/** The name of the definition that a schema's `$ref` points to; '' if it has no `$ref`. */
export function refNameOf({ $ref = '' }: Schema): string {
  return $ref.slice($ref.lastIndexOf('/') + 1);
}

/** The alternatives of a schema. `allOf` counts too, since zod writes it only to wrap a single reference. */
export function alternativesOf({ anyOf, oneOf, allOf }: Schema): readonly Schema[] {
  return anyOf ?? oneOf ?? allOf ?? [];
}

/** The discriminating field of a union's alternative (`kind` or `name`), and its value. */
export function discriminatorOf(properties: Schema['properties'] = {}): readonly [field?: string, value?: string] {
  for (const field of ['kind', 'name']) {
    const schema = properties[field];
    if (isSchema(schema) && typeof schema.const === 'string') return [field, schema.const];
  }
  return [];
}
