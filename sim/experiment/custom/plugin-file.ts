import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, isAbsolute } from 'node:path';
import { z } from 'zod';
import { isDefinition } from '../../algorithms/algorithm.ts';
import { propertiesOf } from '../../base/collections.ts';
import { controlCharacterIn } from '../../base/control-characters.ts';
import { FieldError, issuesOf, messageOf, UserError } from '../../base/errors.ts';
import { accepted, isObject, notNegative, strict, text, wholeFromOne } from '../../input/fields.ts';
import { checkResultSchema, figureSchema } from '../../record/schema/verdicts.ts';
import { type Family, families } from '../schema/scenario-schema.ts';
import { appendMinimalExample } from './minimal-example.ts';
import { importDeterministicModule } from './modules/import-module.ts';
import type { PluginKind } from './plugin-error.ts';
import { programAsDefinition } from './program/definitions.ts';
import { Program } from './program/program.ts';
import { isProgramPath, readProgramAndSource } from './program/program-file.ts';

/** Imports the file of a plugin, and checks the fields of the definition that it exports. */

const oneOf = ({ options }: { readonly options: readonly string[] }) => z.enum(options, accepted(options.join(', ')));
const name = text.regex(/^[a-z][a-z0-9-]*$/i, accepted('a letter, then letters, digits and hyphens'));
const label = text.refine(
  (words) => controlCharacterIn(words, 'name') === undefined,
  accepted('one line without control characters'),
);
const create = z.function();
const options = z
  .custom((value) => 'safeParse' in propertiesOf(value), {
    error: ({ input }) => `found ${typeof input}; accepted: a schema, made with z of evenkeel`,
  })
  .optional();
const prose = z.unknown().optional();
const algorithm = z.object({
  name: label,
  summary: prose,
  source: prose,
  complexity: prose,
  weakness: prose,
  options,
  create,
});
const { unit, better } = figureSchema.shape;

const FIELDS: Readonly<Record<PluginKind, z.ZodObject>> = {
  balancer: algorithm,
  placement: algorithm,
  rebalancer: algorithm,
  figure: strict({ name, label, unit: oneOf(unit), better: oneOf(better), options, create }),
  check: strict({ name, statement: text, kind: oneOf(checkResultSchema.shape.kind).optional(), options, create }),
  layer: strict({ name, options, create }),
  'log format': strict({
    name,
    gridMs: notNegative.optional(),
    hasEpoch: z.boolean(accepted('true or false')).optional(),
    unknownSizeBytes: wholeFromOne.optional(),
    create,
  }),
};

/**
 * Validates the fields of a plugin's definition. The result of `create` is checked later, when it runs.
 *
 * @throws FieldError with an issue for each field that is missing or wrong
 */
export function checkDefinition(kind: PluginKind, definition: object, where = ''): void {
  const issues = FIELDS[kind].safeParse(definition).error?.issues ?? [];
  const worded = issues.map(({ path, message }, i) => ({
    path: '',
    part: [where, ...path].filter(Boolean).join(': '),
    problem: i === issues.length - 1 ? appendMinimalExample(kind, message) : message,
  }));
  if (worded.length > 0) throw new FieldError(worded);
}

/**
 * Imports a plugin's definition from a file, and builds the label by which digests and reports name it.
 *
 * @param written - The path as the user wrote it.
 * @throws UserError if the file can't be loaded, or exports no valid definition.
 */
export async function importPlugin(kind: PluginKind, file: string, written: string, path: string) {
  const { definition, source, program } = await pluginIn(kind, file, `'${written}'`).catch((error: unknown) => {
    throw new FieldError(issuesOf(error), { path });
  });
  const digest = createHash('sha256').update(source).digest('hex').slice(0, 16);
  // The digest must not depend on the project's location.
  const shownPath = isAbsolute(written) ? basename(written) : written;
  return { definition, source, program, label: `${definition.name} (${shownPath}, sha256 ${digest})` };
}

function programPlugin(family: Family, file: string, where: string) {
  const program = new Program(family, file);
  const definition: { name: string } = programAsDefinition(family, program);
  return { definition, source: readProgramAndSource(file, where), program };
}

async function pluginIn(kind: PluginKind, file: string, where: string) {
  const family = families.find((each) => each === kind);
  if (family && isProgramPath(file)) return programPlugin(family, file, where);
  const { source, module } = await importWithSource(kind, file, where);
  const definition = findExportedDefinition(module, kind, where);
  checkDefinition(kind, definition, where);
  return { definition, source, program: undefined };
}

async function importWithSource(kind: PluginKind, file: string, where: string) {
  try {
    const source = await readFile(file, 'utf8');
    return { source, module: await importDeterministicModule(file) };
  } catch (error) {
    const [first = '', ...more] = messageOf(error).split('\n');
    // The compiler's message has a separate line with the error and its place.
    const message = [first, ...more.filter((line) => line.includes('ERROR'))].join(' ');
    const hint = /module 'zod'|package 'zod'/.test(message) ? '; import { z } from evenkeel' : '';
    const problem = `${where}: can't be loaded: ${message}${hint}`;
    throw new UserError(existsSync(file) ? appendMinimalExample(kind, problem) : problem);
  }
}

/** The default export, or the only export that is a definition. */
export function findExportedDefinition(
  module: Readonly<Record<string, unknown>>,
  kind: PluginKind,
  where: string,
): { name: string } {
  const { default: main } = module;
  if (isDefinition(main)) return main;
  // Node finds only some names in `module.exports = { … }`; the default export has all of them.
  const exported = new Set([...Object.values(module), ...(isObject(main) ? Object.values(main) : [])]);
  const definitions = [...exported].filter((value) => isDefinition(value));
  const [only] = definitions;
  if (only !== undefined && definitions.length === 1) return only;
  const required = Object.entries(FIELDS[kind].shape).filter(([, field]) => !z.safeParse(field, undefined).success);
  const object = `an object with ${required.map(([field]) => field).join(', ')}`;
  const found = only === undefined ? describeExport(main ?? Object.values(module)[0]) : undefined;
  const problem = found
    ? `${found}; accepted: ${object}`
    : `${definitions.length} definitions; accepted: one, ${object}`;
  throw new UserError(appendMinimalExample(kind, `${where}: exports ${problem}`));
}

/** Describes an export that was probably meant as a definition. */
function describeExport(value: unknown): string | undefined {
  if (typeof value === 'function') return /^class\b/.test(String(value)) ? 'a class' : 'a function';
  if (!isObject(value) || Object.keys(value).length === 0) return undefined;
  return `an object without ${typeof value['create'] === 'function' ? 'a name' : 'the function create'}`;
}
