import { z } from 'zod';
import { ExpectedError } from '../base/errors.ts';
import { closestName, formatSuggestion } from '../base/names.ts';

/**
 * For custom algorithms in projects that do not have zod.
 *
 * @example
 * ```ts
 * const options = z.strictObject({
 *   choices: z.int().min(1).default(2).describe('Backends drawn per pick.'),
 * });
 * ```
 */
export { z };

/**
 * An algorithm's description, as `evenkeel list algorithms` prints it.
 *
 * @example `const line = ({ name, summary }: AlgorithmInfo) => name + ': ' + summary`
 */
export interface AlgorithmInfo {
  /** Name in scenarios: lower case with hyphens. */
  readonly name: string;
  /** One sentence: what it does. */
  readonly summary: string;
  /** Paper, RFC or production system that it follows. */
  readonly source: string;
  /** Cost of one pick or lookup, and memory, in O() of named quantities. */
  readonly complexity: string;
  /** Where it is known to do badly. */
  readonly weakness: string;
}

/** An algorithm: its description, options and factory. */
export interface AlgorithmDefinition<Options, Context, Instance> extends AlgorithmInfo {
  /** Strict object schema; every option has a default and a description. */
  readonly options: z.ZodType<Options>;
  create(context: Context, options: Options): Instance;
}

/** A custom definition may omit `options`. */
export type Custom<Definition extends { readonly options?: z.ZodType }> = Omit<Definition, 'options'> &
  Partial<Pick<Definition, 'options'>>;

/** Adds an empty option schema to a definition that has none. */
export function completed<Definition extends { readonly options?: z.ZodType }>(
  definition: Definition,
): Definition & { readonly options: NonNullable<Definition['options']> };
export function completed(definition: { readonly options?: z.ZodType }): { readonly options: z.ZodType } {
  return isComplete(definition) ? definition : { ...definition, options: z.strictObject({}) };
}

function isComplete(definition: { readonly options?: z.ZodType }): definition is { readonly options: z.ZodType } {
  return definition.options !== undefined;
}

/** Schema of an option that names another algorithm of the registry. */
export function registeredName<Context, Instance>(
  family: string,
  registry: AlgorithmRegistry<Context, Instance>,
): z.ZodType<string, string> {
  return z.string().superRefine((name, context) => {
    try {
      findAlgorithm(family, registry, name);
    } catch (error) {
      if (!(error instanceof AlgorithmError)) throw error;
      context.addIssue({ code: 'custom', message: error.fault.accepted });
    }
  });
}

/** Schema for the name of a shipped algorithm, or a custom definition. */
export function algorithmChoice<Definition extends { readonly name: string }>() {
  return z.custom<string | Definition>((value) => typeof value === 'string' || isDefinition(value), {
    error: 'accepted: a name, the path of a file, or a definition',
  });
}

/** Whether it has at least a name and a `create`. Everything else shows when it is used. */
export function isDefinition<Context = never, Instance = unknown>(
  value: unknown,
): value is Custom<AlgorithmDefinition<unknown, Context, Instance>> {
  if (typeof value !== 'object' || value === null || !('name' in value) || !('create' in value)) return false;
  return typeof value.name === 'string' && typeof value.create === 'function';
}

/** The details of an {@link AlgorithmError}. */
export interface AlgorithmFault {
  /** `balancer`, `placement`, … */
  readonly family: string;
  /** Undefined where the choice of the algorithm itself is at fault. */
  readonly algorithm?: string | undefined;
  /** Option or input at fault, as a path: `virtualNodes`, `node data-3: weight`. */
  readonly path?: string | undefined;
  readonly found: unknown;
  readonly accepted: string;
  /** The closest accepted value. */
  readonly didYouMean?: string | undefined;
}

/** An algorithm that doesn't exist, or options or inputs that it refuses. The message is one line for people. */
export class AlgorithmError extends ExpectedError {
  override readonly name = 'AlgorithmError';
  readonly fault: AlgorithmFault;
  /** The message without the algorithm's name. */
  readonly problem: string;

  constructor(fault: AlgorithmFault) {
    const subject = fault.algorithm === undefined ? fault.family : `${fault.family} "${fault.algorithm}"`;
    const path = fault.path === undefined ? '' : `${fault.path}: `;
    const hint = formatSuggestion(fault.didYouMean, ';', '"');
    const problem = `${path}found ${inWords(fault.found)}, accepted: ${fault.accepted}${hint}`;
    super(`${subject}: ${problem}`);
    this.problem = problem;
    this.fault = fault;
  }
}

/** The algorithms of one family by name, in the order in which they are listed. */
export type AlgorithmRegistry<Context, Instance> = ReadonlyMap<string, AlgorithmDefinition<unknown, Context, Instance>>;

export function registryOf<Definition extends AlgorithmInfo>(
  definitions: readonly Definition[],
): ReadonlyMap<string, Definition> {
  return new Map(definitions.map((definition) => [definition.name, definition]));
}

/**
 * Finds an algorithm by name; a custom definition is returned unchanged.
 *
 * @throws AlgorithmError for an unknown name, or a definition that takes the name of a shipped one.
 */
export function findAlgorithm<Definition extends AlgorithmInfo>(
  family: string,
  registry: ReadonlyMap<string, Definition>,
  choice: string | Definition,
): Definition {
  const name = typeof choice === 'string' ? choice : choice.name;
  const shipped = registry.get(name);
  if (typeof choice === 'string') {
    if (shipped !== undefined) return shipped;
    const names = [...registry.keys()];
    throw new AlgorithmError({
      family,
      found: choice,
      accepted: names.join(', '),
      didYouMean: closestName(choice, names),
    });
  }
  if (shipped !== undefined && shipped !== choice) {
    throw new AlgorithmError({ family, path: 'name', found: name, accepted: 'a name that no shipped algorithm has' });
  }
  return choice;
}

/**
 * Checks `options` against the algorithm's schema and fills in defaults; `undefined` stands for none given.
 *
 * @throws AlgorithmError at the first option that is refused.
 */
export function parseOptions<Options>(
  family: string,
  definition: { readonly name: string; readonly options: z.ZodType<Options> },
  options: unknown,
): Options {
  const given = options === undefined ? {} : options;
  const result = definition.options.safeParse(given);
  if (result.success) return result.data;
  const issue = result.error.issues[0];
  if (issue === undefined) throw result.error;
  const about = { family, algorithm: definition.name };
  if (issue.code === 'unrecognized_keys') {
    const key = issue.keys[0] ?? '';
    const names = definition.options instanceof z.ZodObject ? Object.keys(definition.options.shape) : [];
    const accepted = names.length === 0 ? 'no options' : `the options ${names.join(', ')}`;
    throw new AlgorithmError({ ...about, path: 'options', found: key, accepted, didYouMean: closestName(key, names) });
  }
  const path = ['options', ...issue.path.map(String)].join('.');
  throw new AlgorithmError({ ...about, path, found: valueAt(given, issue.path), accepted: accepts(issue) });
}

/** Builds an algorithm from a name or a definition, and from options that are not checked yet. */
export function createAlgorithm<Context, Instance>(
  family: string,
  registry: AlgorithmRegistry<Context, Instance>,
  choice: string | AlgorithmDefinition<unknown, Context, Instance>,
  options: unknown,
  context: Context,
): Instance {
  const definition = findAlgorithm(family, registry, choice);
  return definition.create(context, parseOptions(family, definition, options));
}

function valueAt(options: unknown, path: readonly PropertyKey[]): unknown {
  let value = options;
  for (const key of path) value = typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
  return value;
}

/** Describes a validation issue: the value found, and what is accepted. */
export function foundAndAccepted(given: unknown, issue: z.core.$ZodIssue): string {
  return issue.code === 'custom' || issue.code === 'unrecognized_keys'
    ? issue.message
    : `found ${inWords(valueAt(given, issue.path))}, accepted: ${accepts(issue)}`;
}

function accepts(issue: z.core.$ZodIssue): string {
  switch (issue.code) {
    case 'invalid_type':
      return issue.expected === 'int' ? 'a whole number' : `a value of type ${issue.expected}`;
    case 'too_small':
      return `${issue.inclusive === false ? 'more than' : 'at least'} ${issue.minimum}`;
    case 'too_big':
      return `${issue.inclusive === false ? 'less than' : 'at most'} ${issue.maximum}`;
    case 'not_multiple_of':
      return `a multiple of ${issue.divisor}`;
    case 'invalid_value':
      return issue.values.map((value) => inWords(value)).join(', ');
    default:
      return issue.message;
  }
}

function inWords(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.length > 60 ? `${value.slice(0, 60)}…` : value);
  if (Array.isArray(value)) return 'an array';
  if (typeof value === 'object' && value !== null) return 'an object';
  if (typeof value === 'function') return 'a function';
  return value === undefined ? 'nothing' : String(value);
}
