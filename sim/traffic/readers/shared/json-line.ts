import { show } from '../../../input/fields.ts';
import { BadField } from '../format.ts';

/** The fields of a line that is a JSON object. @throws BadField if it is none */
export function jsonLine(line: string): Readonly<Record<string, unknown>> {
  // Python writes NaN and Infinity, which JSON does not have.
  const value = tryJson(line) ?? tryJson(line.replace(/: ?(?:NaN|-?Infinity)(?=[,}])/g, ':null'));
  if (!isObject(value)) throw new BadField('line', line, 'a JSON object');
  return value;
}

export function tryJson(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

/** Creates the error for a malformed field of a JSON line. */
export function badValue(field: string, value: unknown, accepted: string): BadField {
  return new BadField(field, value === undefined ? undefined : show(value), accepted);
}
