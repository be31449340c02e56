import type { z } from 'zod';

export type Schema = z.core.JSONSchema.JSONSchema;

export function isSchema(value: unknown): value is Schema {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function definitionsOf(root: Schema): Readonly<Record<string, unknown>> {
  return isSchema(root['definitions']) ? root['definitions'] : {};
}

/** The name that a schema refers to; '' for none. */
export function definitionOf({ $ref = '' }: Schema): string {
  return $ref.slice($ref.lastIndexOf('/') + 1);
}

/** Zod writes `allOf` only to wrap a single reference. */
export function alternativesOf({ anyOf, oneOf, allOf }: Schema): readonly Schema[] {
  return anyOf ?? oneOf ?? allOf ?? [];
}
