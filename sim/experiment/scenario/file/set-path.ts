import { isObject } from '../../../input/fields.ts';
import { UserError } from '../../user-error.ts';

/** One `--set path=value`, or an entry of a variant's `set`. */
export interface Setting {
  /** The setting's path in the scenario, such as `traffic.rate` or `faults.0.target`. */
  readonly path: string;
  readonly value: unknown;
}

/**
 * Reads `traffic.rate=2000`. The value is JSON where it parses as JSON, else text.
 *
 * @throws UserError without a path or an equals sign.
 */
export function parseSetting(text: string): Setting {
  const equals = text.indexOf('=');
  const path = text.slice(0, Math.max(0, equals)).trim();
  if (path === '' || path.split('.').includes(''))
    throw new UserError(`--set: found '${text}'; accepted: path=value, such as traffic.rate=2000`);
  return { path, value: parseValue(text.slice(equals + 1)) };
}

/** The text that {@link parseSetting} reads as this setting. */
export function settingText({ path, value }: Setting): string {
  return `${path}=${typeof value === 'string' && parseValue(value) === value ? value : JSON.stringify(value)}`;
}

export interface Sweep {
  readonly path: string;
  readonly values: readonly unknown[];
}

/**
 * Reads `--sweep cluster.partitions=16,64`.
 *
 * @throws UserError without a path, or with an empty value.
 */
export function parseSweep(text: string): Sweep {
  const [, path, list = ''] = /^\s*([^=]*[^=\s])\s*=(.*)$/s.exec(text) ?? [];
  const json = parseValue(`[${list}]`);
  const items: unknown[] = Array.isArray(json) ? json : list.split(',').map((item) => parseValue(item.trim()));
  const values = items.length === 1 ? items.flat() : items;
  if (path === undefined || values.length < 2 || values.includes(''))
    throw new UserError(`--sweep: found '${text}'; accepted: two or more values, such as cluster.partitions=16,64`);
  return { path, values };
}

export function valueAt(root: unknown, path: string): unknown {
  return path.split('.').reduce<unknown>((node, step) => Reflect.get(Object(node), step), root);
}

/** JSON where the text parses as JSON, else the text. */
export function parseValue(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** A copy of `root` with one value replaced. Missing parents are created; the schema validates the result later. */
export function withSetting(root: unknown, { path, value }: Setting): unknown {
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
      throw new UserError(
        `--set: ${parents.join('.')}: found '${step}'; accepted: the number of an item, 0 to ${items.length} (a new one)`,
      );
    }
    items[place] = changed(step, items[place]);
    return items;
  }
  const object = isObject(node) ? node : {};
  if (parents[0] !== 'variants') return { ...object, [step]: changed(step, object[step]) };
  // A variant's name may have dots, and the fields of its `set` are whole paths.
  const path = steps.join('.');
  const isSet = parents.length === 3 && parents[2] === 'set';
  const matches = Object.keys(object).filter((field) => `${path}.`.startsWith(`${field}.`));
  const field = isSet ? (matches.at(-1) ?? path) : (matches.sort().at(-1) ?? step);
  const kept = Object.entries(object).filter(([other]) => !(isSet && other.startsWith(`${path}.`)));
  return { ...Object.fromEntries(kept), [field]: changed(field, object[field]) };
}
