import { scenarioJsonSchema } from './json-schema.ts';
import { alternativesOf, definitionsOf, isSchema, refNameOf, type Schema } from './schema-parts.ts';

const HEAD = `// Written from the schemas by: npm run generate -- reference
// Editors complete and explain settings by these types. They refuse nothing: the loader checks the values.
`;

/** The text of `../schema/setting-hints.ts`. Types inferred by zod would lack the meanings and defaults. */
export function generateSettingHintTypes(): string {
  const root = scenarioJsonSchema();
  const used = new Set<string>();

  function typeOf(schema: unknown, indent: string): string {
    if (!isSchema(schema)) return 'unknown';
    const definition = refNameOf(schema);
    if (definition !== '') {
      used.add(definition);
      return nameOf(definition);
    }
    const values = schema.enum ?? ('const' in schema ? [schema.const] : undefined);
    const alternatives =
      values?.map((value) => JSON.stringify(value)) ?? alternativesOf(schema).map((each) => typeOf(each, indent));
    if (alternatives.length > 0) return unionType(alternatives, indent);
    if (schema.type === 'array') return `Array<${typeOf(schema.items, indent)}>`;
    if (schema.type !== 'object') return [schema.type ?? 'unknown'].flat().join(' | ').replace('integer', 'number');
    const inner = `${indent}  `;
    const fields = Object.entries(schema.properties ?? {}).map(
      ([name, field]) =>
        `${isSchema(field) ? docComment(field, inner) : ''}${inner}${keyOf(name)}?: ${typeOf(field, inner)};\n`,
    );
    return fields.length > 0
      ? `{\n${fields.join('')}${indent}}`
      : `Record<string, ${typeOf(schema.additionalProperties, indent)}>`;
  }

  // Faults are left out, since `at()` gives them their types.
  const { $schema: _schema, faults: _faults, ...properties } = root.properties ?? {};
  const types = [`export type SettingHints = ${typeOf({ ...root, properties }, '')};\n`];
  for (const name of used) types.push(`type ${nameOf(name)} = ${typeOf(definitionsOf(root)[name], '')};\n`);
  return [HEAD, ...types].join('\n');
}

function keyOf(field: string): string {
  return /^\w+$/.test(field) ? field : `"${field}"`;
}

function nameOf(definition: string): string {
  return definition.replace(/^./, (letter) => letter.toUpperCase());
}

function unionType(types: readonly string[], indent: string): string {
  const isLong = types.filter((type) => !type.includes('\n')).join().length > 60;
  return [...new Set(types)].join(isLong ? `\n${indent}| ` : ' | ');
}

function docComment({ description, default: fallback }: Schema, indent: string): string {
  const value = JSON.stringify(fallback ?? {});
  const text = [description, value === '{}' ? '' : `@default ${value}`].filter(Boolean).join(' ');
  const lines = text.replaceAll('*/', '* /').match(/\S.{0,98}(?= |$)|\S+/g);
  return lines === null ? '' : `${indent}/** ${lines.join(`\n${indent} * `)} */\n`;
}
