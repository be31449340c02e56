import { propertiesOf } from '../../../base/collections.ts';
import { FieldError, UserError } from '../../../base/errors.ts';
import { firstToken } from '../../../base/names.ts';
import { isObject } from '../../../input/fields.ts';
import { withTimeUnits } from './plain-times.ts';

/** One `--set path=value`, or an entry of a variant's `set`. */
export interface SettingAssignment {
  /** The setting's path in the scenario, such as `traffic.rate` or `faults.0.target`. */
  readonly path: string;
  readonly value: unknown;
}

/**
 * Reads `traffic.rate=2000`. The value is JSON where it parses as JSON, else text.
 *
 * @param names - The result of {@link userDefinedNamesIn}. A dot or an equals sign within a name is part of it.
 * @throws UserError without a path or an equals sign.
 */
export function parseSetting(text: string, names?: readonly string[]): SettingAssignment {
  const [path, value] = splitAtEquals(text, names) ?? [];
  if (path === undefined || value === undefined)
    throw new UserError(`--set: found '${text}'; accepted: path=value, such as traffic.rate=2000`);
  return { path, value: parseJsonOrText(value) };
}

/** Matches the beginning of an argument whose path may go through the name of a variant or a load. */
const NAMED_PATH = /^\s*((?:variants|traffic\.loads|slo|gate)\.[^=]*)/;

/**
 * A command-line argument that was parsed before the names of variants and loads were known. Those names may contain
 * dots or equals signs, so only the beginning of the path is certain.
 */
export interface ReparsableArgument {
  /** The argument as typed; set only if it must be parsed again once the names of variants and loads are known. */
  readonly text?: string;
}

export function toReparsableArgument(text: string): ReparsableArgument {
  return NAMED_PATH.test(text) ? { text } : {};
}

/**
 * Splits `path=value`; undefined if there is no equals sign or a path segment is empty. Without `names`, any name of a
 * variant or load is accepted.
 */
function splitAtEquals(
  text: string,
  names: readonly string[] = NAMED_PATH.exec(text)?.slice(1) ?? [],
): readonly [path: string, value: string] | undefined {
  const steps: string[] = [];
  for (let rest = text.trimStart(); rest !== '';) {
    const piece = firstToken(rest, '.=', names);
    const isLast = rest[piece.length] === '=';
    steps.push(isLast && !names.includes(piece) ? piece.trimEnd() : piece);
    rest = rest.slice(piece.length + 1);
    if (isLast) return steps.includes('') ? undefined : [steps.join('.'), rest];
  }
  return undefined;
}

/** Matches the path of a group whose keys hold names: of variants, of loads, or of the figures of loads. */
const NAMING_GROUP = /(?:^|\.)(variants|loads|set|slo|gate|figures)$/;
/**
 * Bounds the search for names, since an unvalidated scenario may be cyclic. The deepest names are at
 * `variants.NAME.set.traffic.loads`.
 */
const MAX_NAME_DEPTH = 5;

/**
 * The user-chosen names in a scenario or a part of it, each prefixed with its group, as in `variants.rate=5`. The
 * prefix keeps a variant called `rate=5` from matching `traffic.rate=5`.
 */
export function userDefinedNamesIn(value: unknown, path = '', depth = 0): string[] {
  if (!isObject(value) || depth > MAX_NAME_DEPTH) return [];
  const group = NAMING_GROUP.exec(path)?.[1];
  return Object.entries(value).flatMap(([key, inner]) => [
    // A plain key of `set`, such as `traffic.loads`, would hide the group of the name that follows it.
    ...(group === undefined || (group === 'set' && !key.includes('=')) ? [] : [`${group}.${key}`]),
    ...userDefinedNamesIn(inner, key, depth + 1),
  ]);
}

/** The text that {@link parseSetting} reads as this setting. Times get the units that `--set` asks for. */
export function settingText({ path, value: plain }: SettingAssignment): string {
  const value = withTimeUnits(plain, path);
  return `${path}=${typeof value === 'string' && parseJsonOrText(value) === value ? value : JSON.stringify(value)}`;
}

export interface Sweep extends ReparsableArgument {
  readonly path: string;
  readonly values: readonly unknown[];
}

/**
 * Reads `--sweep cluster.partitions=16,64`.
 *
 * @throws UserError without a path, or with an empty value.
 */
export function parseSweep(text: string, names?: readonly string[]): Sweep {
  const [path, list = ''] = splitAtEquals(text, names) ?? [];
  const json = parseJsonOrText(`[${list}]`);
  const items: unknown[] = Array.isArray(json) ? json : list.split(',').map((item) => parseJsonOrText(item.trim()));
  const values = items.length === 1 ? items.flat() : items;
  if (path === undefined || values.length < 2 || values.includes(''))
    throw new UserError(`--sweep: found '${text}'; accepted: two or more values, such as cluster.partitions=16,64`);
  return { path, values, ...toReparsableArgument(text) };
}

export function valueAt(root: unknown, path: string): unknown {
  const parents: string[] = [];
  let node = root;
  for (let at = 0; at <= path.length;) {
    const field = firstField(node, parents, path.slice(at));
    node = Reflect.get(propertiesOf(node), field);
    parents.push(field);
    at += field.length + 1;
  }
  return node;
}

/** The field of `node` with which a path begins. Names may have dots, and so may any key within a variant. */
function firstField(node: unknown, parents: readonly string[], path: string): string {
  const hasNames = parents[0] === 'variants' || NAMING_GROUP.test(parents.at(-1) ?? '');
  const names = hasNames && isObject(node) ? Object.keys(node) : [];
  const field = firstToken(path, '.', names);
  // A new objective may be on a load's figure, such as `users.getP99Ms`.
  return parents.join() === 'slo' && !names.includes(field) ? path.replace(/\.(max|min)$/, '') : field;
}

/** Parses the text as JSON, or returns it unchanged if it is not valid JSON. */
export function parseJsonOrText(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** A copy of `root` with one value replaced. Missing parents are created; the schema validates the result later. */
export function withSetting(root: unknown, { path, value }: SettingAssignment): unknown {
  return withValueAt(root, [], path.split('.'), value);
}

function withValueAt(node: unknown, parents: readonly string[], steps: readonly string[], value: unknown): unknown {
  const [step] = steps;
  if (step === undefined) return value;
  const changed = (field: string, child: unknown) =>
    withValueAt(child, [...parents, field], steps.slice(field.split('.').length), value);
  if (Array.isArray(node)) {
    const items: unknown[] = [...node];
    const place = Number(step);
    if (!/^\d+$/.test(step) || place > items.length) {
      const accepted = `the number of an item, 0 to ${items.length} (a new one)`;
      throw new FieldError([{ option: '--set', path: parents.join('.'), found: `'${step}'`, accepted }]);
    }
    items[place] = changed(step, items[place]);
    return items;
  }
  const object = isObject(node) ? node : {};
  const path = steps.join('.');
  // The fields of a variant's `set` are whole paths, and the last one that applies wins.
  const isSet = parents.length === 3 && parents[0] === 'variants' && parents[2] === 'set';
  if (!isSet) {
    const field = firstField(object, parents, path);
    return { ...object, [field]: changed(field, object[field]) };
  }
  const field = Object.keys(object).findLast((each) => `${path}.`.startsWith(`${each}.`)) ?? path;
  const kept = Object.entries(object).filter(([other]) => !other.startsWith(`${path}.`));
  return { ...Object.fromEntries(kept), [field]: changed(field, object[field]) };
}
