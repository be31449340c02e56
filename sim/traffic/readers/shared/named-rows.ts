import { rowsOf } from '../../../input/quoted-rows.ts';
import { plainTitle, tableShapeOf } from '../../../input/table.ts';
import type { NamedFields } from '../format.ts';
import { isObject, jsonLine } from './json-line.ts';
import { isMessage } from './messages.ts';
import { COLUMNS, type ColumnName, isIrrelevant, type Meaning, meaningOf, REPEATED } from './vocabulary.ts';

/** The cells of a row by the position of their titles. */
export type Cells = readonly (string | undefined)[];

export interface PlacedColumn extends Meaning {
  readonly title: string;
  readonly at: number;
}

/** Lines whose fields have names: the rows of a table, or JSON objects. */
export interface Rows {
  readonly header: Header;
  /** Rows before the first request; 0 for JSON. */
  readonly head: number;
  readonly separator: string;
  /** The first rows. */
  readonly samples: readonly Cells[];
  /** Undefined if the line is no row. */
  read(line: string): Cells | undefined;
  isMessage(line: string): boolean;
}

/** Null markers of databases and spreadsheets. */
export const NULL_MARKER = /^(?:|-|n\/?a|nan|null|none)$/i;

/** A limit on distinct field names, since a log may use its data as names. */
const MAX_TITLES = 2_000;
const MAX_DEPTH = 5;

/** The titles of a log, and the one that is read for each column. JSON lines may bring new titles at any time. */
export class Header {
  readonly titles: string[] = [];
  readonly columns: Partial<Record<ColumnName, PlacedColumn>> = {};
  /**
   * All titles that could supply each column, the best first. The others are fallbacks for cells that are empty or lack
   * a unit.
   */
  readonly candidates: Partial<Record<ColumnName, PlacedColumn[]>> = {};
  readonly #positions = new Map<string, number>();

  add(title: string): number {
    const at = this.titles.push(title) - 1;
    this.#positions.set(title, at);
    const meaning = meaningOf(title);
    if (meaning === undefined) return at;
    const { column, rank } = meaning;
    const placed = { ...meaning, title, at };
    const candidates = this.candidates[column] ?? [];
    this.candidates[column] = candidates.toSpliced(candidates.filter((each) => each.rank <= rank).length, 0, placed);
    this.columns[column] ??= placed;
    return at;
  }

  /**
   * Chooses for each column the best title that most sample rows have. The choice is final, so that all rows are read
   * alike.
   */
  chooseColumns(samples: readonly Cells[]): void {
    const count = ({ at }: PlacedColumn) => samples.filter((cells) => cells[at] !== undefined).length;
    for (const candidates of Object.values(this.candidates)) {
      const most = Math.max(...candidates.map(count));
      const best = candidates.find((each) => 2 * count(each) >= most);
      if (best !== undefined) this.columns[best.column] = best;
    }
  }

  positionOf(title: string): number {
    return this.#positions.get(title) ?? (this.titles.length < MAX_TITLES ? this.add(title) : MAX_TITLES);
  }

  has(...titles: readonly string[]): boolean {
    return titles.some((wanted) => this.titles.some((title) => plainTitle(title) === plainTitle(wanted)));
  }

  named(cells: Cells = []): NamedFields {
    return cells.flatMap((text, at) => (text === undefined ? [] : [[this.titles[at] ?? '', text] as const]));
  }

  /**
   * Lists the titles that are not read: unknown titles, titles that lost to a better title, and titles of the `unused`
   * columns.
   */
  unread(unused: readonly ColumnName[]): readonly string[] {
    // Only a server's log has known irrelevant fields. In a user's own table, `pool` or `version` may mean anything.
    const isOfServer = this.columns.status !== undefined;
    return this.titles
      .filter((title, at) => {
        const column = meaningOf(title)?.column;
        if (column === undefined || unused.includes(column))
          return title !== '' && !(isOfServer && isIrrelevant(title));
        return this.columns[column]?.at !== at && column !== 'duration' && !REPEATED.includes(column);
      })
      .map((title) => title.toWellFormed());
  }
}

/**
 * The column names by which the header line is found. Names of times with a unit, such as `time_ms`, must match too.
 */
const HEADER_NAMES = {
  ...COLUMNS,
  time: [...COLUMNS.time, ...['s', 'ms', 'us', 'ns'].flatMap((unit) => [`time_${unit}`, `timestamp_${unit}`])],
};

/** JSON, the header of a W3C log, or a line of Caddy's console. */
const OTHER_FORMAT = /^(?:\{|#Fields: .*cs-uri-stem)|\thttp\.log\./;

export function tableRows(lines: readonly string[]): Rows | undefined {
  const shape = OTHER_FORMAT.test(lines[0] ?? '') ? undefined : tableShapeOf(lines, HEADER_NAMES);
  if (shape === undefined) return undefined;
  const { head, separator, cells: read } = shape;
  const header = new Header();
  const rows = rowsOf(lines, separator);
  for (const title of read((rows[head - 1] ?? '').replace(/^[#\s]+/, '')) ?? []) header.add(title);
  const samples = samplesOf(rows.slice(head), read);
  header.chooseColumns(samples);
  return { header, head, separator, samples, read, isMessage: () => false };
}

export function objectRows(lines: readonly string[]): Rows {
  const header = new Header();
  const read = (line: string) => {
    const object = jsonLine(line);
    if (isServerMessage(object)) return undefined;
    const cells: string[] = [];
    eachField(object, (title, value) => {
      cells[header.positionOf(title)] = String(value ?? '').trim();
    });
    return cells;
  };
  const samples = samplesOf(
    lines.filter((line) => line.startsWith('{')),
    read,
  );
  header.chooseColumns(samples);
  return {
    header,
    head: 0,
    separator: ',',
    samples,
    read,
    isMessage: (line) => !line.startsWith('{') && isMessage(line),
  };
}

/** Parses the sample lines and skips any that are malformed. They are reported later, when the file is parsed. */
function samplesOf(lines: readonly string[], read: Rows['read']): readonly Cells[] {
  return lines.flatMap((line) => {
    try {
      const cells = read(line);
      return cells === undefined ? [] : [cells];
    } catch {
      return [];
    }
  });
}

type JsonObject = Readonly<Record<string, unknown>>;

/**
 * Visits each field of an object. A nested field is named `outer.inner`. Only the first item of a list counts, as for a
 * header's values.
 */
function eachField(object: JsonObject, visit: (title: string, value: unknown) => void, outer = '', depth = 0): void {
  for (const name in object) {
    const value: unknown = Array.isArray(object[name]) ? object[name][0] : object[name];
    if (!isObject(value)) visit(outer + name, value);
    else if (depth < MAX_DEPTH) eachField(value, visit, `${outer}${name}.`, depth + 1);
    else visit(outer + name, '');
  }
}

const IS_REQUEST_FIELD = new Map<string, boolean>();

/** Whether a JSON line is a server's message and not a request. */
function isServerMessage(object: JsonObject): boolean {
  if (!('level' in object || 'severity' in object)) return false;
  let isRequest = false;
  eachField(object, (title) => {
    const known =
      IS_REQUEST_FIELD.get(title) ?? /^(key|url|request|method|operation)$/.test(meaningOf(title)?.column ?? '');
    if (IS_REQUEST_FIELD.size < MAX_TITLES) IS_REQUEST_FIELD.set(title, known);
    isRequest ||= known;
  });
  return !isRequest;
}
