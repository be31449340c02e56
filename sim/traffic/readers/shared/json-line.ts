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
  return new BadField(field, value === undefined ? undefined : JSON.stringify(value), accepted);
}

/** The value at the first of these paths that has one. */
export function valueAt(object: Readonly<Record<string, unknown>>, places: readonly (readonly string[])[]): unknown {
  for (const place of places) {
    let value: unknown = object;
    for (const name of place) value = isObject(value) ? value[name] : undefined;
    if (value !== undefined && value !== null) return value;
  }
  return undefined;
}
