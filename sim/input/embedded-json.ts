import { isObject } from './fields.ts';
import { InputError } from './input-error.ts';

/** Matches a line that opens a JSON object or a list of objects, but not a shell prompt such as `[root@mon ~]#`. */
const START = /^[ \t]*(?:\{|\[\s*[{\]])/gm;
const STRING_OR_BRACKET = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}]/g;

export function hasJson(text: string): boolean {
  return text.search(START) >= 0;
}

/** The JSON values in a text, without the lines that shells and tools print around them. @throws InputError */
export function jsonIn(text: string): unknown[] {
  const values: unknown[] = [];
  const starts = new RegExp(START);
  for (let start = starts.exec(text); start !== null; start = starts.exec(text)) {
    starts.lastIndex = endOfValue(text, start.index);
    try {
      values.push(JSON.parse(text.slice(start.index, starts.lastIndex)));
    } catch (error) {
      throw error instanceof SyntaxError ? new InputError(`is not valid JSON (${error.message})`) : error;
    }
  }
  return values;
}

function endOfValue(text: string, start: number): number {
  let depth = 0;
  for (const { 0: token, index } of text.slice(start).matchAll(STRING_OR_BRACKET)) {
    if (token === '{' || token === '[') depth++;
    else if ((token === '}' || token === ']') && --depth === 0) return start + index + 1;
  }
  return text.length;
}

/**
 * Reads JSON objects as the rows of a table: a list, an object that wraps one, or one object a line. The fields of
 * nested objects are columns too.
 *
 * @param read - Gets the table as CSV.
 * @throws InputError naming the entry
 */
export function readAsTable<T>(text: string, read: (csv: string) => T): T {
  const rows = jsonIn(text)
    .flatMap((value) => findObjectList(value) ?? [value])
    .map((entry) => new Map(flattenFields(entry)));
  if (rows.length === 0) throw new InputError('is an empty JSON list');
  const titles = [...new Set(rows.flatMap((row) => [...row.keys()]))];
  const quoted = (cell = '') => `"${cell.replaceAll('"', '""').replace(/[\r\n]+/g, ' ')}"`;
  const lines = [titles, ...rows.map((row) => titles.map((title) => row.get(title)))];
  try {
    return read(lines.map((cells) => cells.map(quoted).join()).join('\n'));
  } catch (error) {
    if (!(error instanceof InputError) || error.line === undefined) throw error;
    if (error.line === 1) throw new InputError(`has no known JSON field (found ${titles.join(', ')})`);
    throw new InputError(`has a mistake in JSON entry ${error.line - 1}: ${error.what}`);
  }
}

function findObjectList(value: unknown): readonly unknown[] | undefined {
  if (Array.isArray(value)) return value.every(isObject) ? value : undefined;
  return isObject(value)
    ? Object.values(value)
        .map(findObjectList)
        .find((list) => list?.length)
    : undefined;
}

/** Flattens an object into columns. An outer field replaces a nested field of the same name. */
function flattenFields(value: unknown): [title: string, cell: string][] {
  const fields = Object.entries(isObject(value) ? value : {});
  const plain = fields.filter(([, field]) => !isObject(field));
  return [
    ...fields.flatMap(([, field]) => flattenFields(field)),
    ...plain.map(([title, field]): [string, string] => [title, String(field ?? '')]),
  ];
}
