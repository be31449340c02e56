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
  return withValueAt(root, path.split('.'), 0, value);
}

function withValueAt(node: unknown, steps: readonly string[], depth: number, value: unknown): unknown {
  const step = steps[depth];
  if (step === undefined) return value;
  if (Array.isArray(node)) {
    const items: unknown[] = [...node];
    const place = Number(step);
    if (!/^\d+$/.test(step) || place > items.length) {
      throw new UserError(
        `--set: ${steps.slice(0, depth).join('.')}: found '${step}'; accepted: the number of an item, 0 to ${items.length} (a new one)`,
      );
    }
    items[place] = withValueAt(items[place], steps, depth + 1, value);
    return items;
  }
  const object = isObject(node) ? node : {};
  return { ...object, [step]: withValueAt(object[step], steps, depth + 1, value) };
}
