import { atLine, InputError } from './input-error.ts';
import { lineCount, rowsOf } from './quoted-rows.ts';
import { requireUtf8 } from './text.ts';

/**
 * Parses tables as people, Windows and spreadsheets save them. The first lines reveal the separator, the header and
 * each column's notation. An ambiguous cell is resolved by the rest of its column, or rejected with advice on how to
 * write it. This code must not use the clock, because recorded traffic is read during a simulation.
 */

/**
 * The accepted titles of each column. Letter case, blanks and punctuation are ignored, so `object_size` also matches
 * `Object Size`.
 */
export type Aliases<Column extends string> = Readonly<Record<Column, readonly string[]>>;

export interface TableOptions<Column extends string> {
  /** The order of the columns, for a table that has no header. */
  readonly order?: readonly Column[];
  /** A column that may hold the separator without quotes, if it is the last. */
  readonly rest?: Column;
  /**
   * Whether a title may end in a hint in brackets, as in `Start (UTC)`. The caller must interpret any unit in the hint.
   */
  readonly hasHints?: boolean;
}

/** How a table is laid out, found from its first lines. */
export interface TableShape<Column extends string> {
  /** The number of rows before the data begins, including the header. */
  readonly head: number;
  /** Index of each column; absent if the table lacks it. */
  readonly columns: Readonly<Partial<Record<Column, number>>>;
  /** Title of a column; undefined if the table lacks it. */
  title(column: Column): string | undefined;
  /** The titles of the columns that match no alias. */
  readonly ignored: readonly string[];
  /** The cell separator: one character, or two blanks for columns that are separated by at least two blanks. */
  readonly separator: string;
  /** The cells of a column in the first lines, from which `numbersLike` and `timesLike` infer its notation. */
  samples(column: Column): readonly string[];
  /**
   * The cells of a line, without quotes and surrounding blanks. Undefined for an empty line, a rule or a comment.
   *
   * @throws InputError if the line has too many cells, or an unclosed quote.
   */
  cells(line: string): readonly string[] | undefined;
}

/** A table with all its rows parsed. */
export interface Table<Column extends string> extends Omit<TableShape<Column>, 'cells'> {
  readonly rows: readonly Row<Column>[];
}

export interface Row<Column extends string> {
  /** Line number in the file, from 1. */
  readonly line: number;
  /** The cell's text; '' if the cell is empty or the table lacks the column. @throws InputError if it is not UTF-8 */
  cell(column: Column): string;
}

const SEPARATORS = [',', ';', '\t', '|', '  ', ' '];
/** Matches lines without data: empty lines, the rules of tables drawn by shells and wikis, and code fences. */
const NO_ROW = /^[-+=|:\s]*$|^```/;
/** Labels of sums in a spreadsheet. */
const TOTAL = /^(?:grand |sub-?)?(?:totals?|sum|summe|gesamt|average|avg|mean):?$/i;
/** Matches the cells of a row of totals, which may have units: `48 TB`, `3h 20m`, `12 disks`. */
const QUANTITY = /^\P{L}*$|^\d\P{L}*\p{L}+(?: \d+ ?\p{L}+)*$/u;
/** A number or a time cannot be a column title. */
const NUMBER = /^[-\d.,:+]+$|^[-\d./]+[ T]\d\d?:/;
/** The header must be within this many lines of the start. */
const MAX_LINES = 100;

/**
 * Detects a table's layout. It allows any separator, title lines above the header, and columns in any order.
 *
 * @returns Undefined if no line names a known column and no `order` is given.
 */
export function tableShapeOf<Column extends string>(
  lines: readonly string[],
  aliases: Aliases<Column>,
  options: TableOptions<NoInfer<Column>> = {},
): TableShape<Column> | undefined {
  const hint = /^\uFEFF?sep=(.)\s*$/.exec(lines[0] ?? '')?.[1];
  const layouts = (hint === undefined ? SEPARATORS : [hint]).flatMap(
    (separator) => layoutOf(lines, separator, aliases, options) ?? [],
  );
  const [best] = layouts.sort((a, b) => b.known - a.known || a.misfits - b.misfits);
  return best?.shape;
}

/** Parses a whole table, and skips rows of totals. @throws InputError with the number of a malformed line */
export function tableOf<Column extends string>(
  text: string,
  aliases: Aliases<Column>,
  options: TableOptions<NoInfer<Column>> = {},
): Table<Column> | undefined {
  const lines = text.split(/\r\n|\n|\r/);
  const shape = tableShapeOf(lines.slice(0, MAX_LINES), aliases, options);
  if (shape === undefined) return undefined;
  // With its invalid byte ignored, the title `Duration (µs)` would mean seconds.
  for (const column of Object.keys(aliases) as Column[]) requireUtf8(shape.title(column) ?? '', shape.head);
  const rows: Row<Column>[] = [];
  let next = 1;
  for (const [at, row] of rowsOf(lines, shape.separator).entries()) {
    const line = next;
    next += lineCount(row);
    const cells = at < shape.head ? undefined : atLine(line, () => shape.cells(row));
    if (cells !== undefined && !isTotal(cells))
      rows.push({ line, cell: (column) => requireUtf8(cells[shape.columns[column] ?? cells.length] ?? '', line) });
  }
  return { ...shape, rows, samples: (column) => rows.flatMap(({ cell }) => cell(column) || []) };
}

/** Whether the row is a spreadsheet's total. */
function isTotal(cells: readonly string[]): boolean {
  return cells.some((cell) => TOTAL.test(cell)) && cells.every((cell) => QUANTITY.test(cell) || TOTAL.test(cell));
}

interface Layout<Column extends string> {
  readonly shape: TableShape<Column>;
  /** The number of known columns that the header names. */
  readonly known: number;
  /** The number of rows whose cell count differs from the header's. */
  readonly misfits: number;
}

/** Tries one separator on the lines. Undefined if the lines do not form a table with that separator. */
function layoutOf<Column extends string>(
  lines: readonly string[],
  separator: string,
  aliases: Aliases<Column>,
  { order, rest, hasHints }: TableOptions<Column>,
): Layout<Column> | undefined {
  const rows = rowsOf(lines, separator).map((line) => (NO_ROW.test(line) ? [] : (splitCells(line, separator) ?? [])));
  let header = {
    at: -1,
    known: 0,
    titles: order ?? ([] as readonly string[]),
    columns: columnsByPosition(order ?? []),
  };
  for (const [at, cells] of rows.entries()) {
    const titles = cells.map((cell) => cell.replace(/^[#\uFEFF\s]+/, ''));
    const bare = hasHints ? titles.map((title) => title.replace(/[([].*[)\]]$/, '')) : [];
    const columns = { ...columnsOf(bare, aliases), ...columnsOf(titles, aliases) };
    const known = Object.keys(columns).length;
    const isHeader = new Set(Object.values(columns)).size > 1 || !cells.some((cell) => NUMBER.test(cell));
    if (known > header.known && isHeader) header = { at, known, titles, columns };
  }
  const { at, known, titles, columns } = header;
  const body = rows.slice(at + 1).filter((cells) => cells.length > 0);
  const misfits = body.filter(({ length }) => length !== titles.length).length;
  const isBlank = separator.trim() === '' && separator !== '\t';
  if (titles.length === 0 || (isBlank && (misfits > 0 || titles.length < 2))) return undefined;
  const named = new Set(Object.values(columns));
  const isRest = rest !== undefined && columns[rest] === titles.length - 1;
  const shape: TableShape<Column> = {
    head: at + 1,
    columns,
    ignored: titles
      .filter((title, position) => title !== '' && !named.has(position))
      .map((title) => title.toWellFormed()),
    separator,
    title: (column) => titles[columns[column] ?? titles.length],
    samples: (column) => body.flatMap((cells) => cells[columns[column] ?? cells.length] || []),
    cells(line) {
      if (NO_ROW.test(line)) return undefined;
      const cells = splitCells(line, separator);
      if (cells === undefined) throw new InputError('opens a quote that is not closed');
      if (cells[0] === '' && cells.every((cell) => cell === '')) return undefined;
      if (cells.length < titles.length && line.startsWith('#')) return undefined;
      if (cells.length <= titles.length || cells.slice(titles.length).every((cell) => cell === '')) return cells;
      if (isRest) return splitCells(line, separator, titles.length);
      throw new InputError(
        `found ${cells.length} cells; accepted: ${titles.length}, as the table has columns (a cell that holds '${separator}' needs quotes)`,
      );
    },
  };
  return { shape, known, misfits };
}

function columnsByPosition<Column extends string>(order: readonly Column[]): Partial<Record<Column, number>> {
  const columns: Partial<Record<Column, number>> = {};
  for (const [position, column] of order.entries()) columns[column] = position;
  return columns;
}

/** Index of each column in a header. If two titles fit one column, the alias listed first counts. */
export function columnsOf<Column extends string>(
  titles: readonly string[],
  aliases: Aliases<Column>,
): Partial<Record<Column, number>> {
  const plain = titles.map(plainTitle);
  const columns: Partial<Record<Column, number>> = {};
  for (const column of Object.keys(aliases) as Column[]) {
    const name = normalisedAliases(aliases[column]).find((alias) => plain.includes(alias));
    if (name !== undefined) columns[column] = plain.indexOf(name);
  }
  return columns;
}

/** Caches normalised aliases, because each of a file's first lines is tried as the header with every separator. */
const plainAliases = new WeakMap<readonly string[], readonly string[]>();

function normalisedAliases(names: readonly string[]): readonly string[] {
  const plain = plainAliases.get(names) ?? names.map(plainTitle);
  plainAliases.set(names, plain);
  return plain;
}

export function plainTitle(title: string): string {
  return title
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}%]+/gu, '');
}

/**
 * Splits a line into at most `most` cells, of which the last takes the rest of the line. Undefined if a quote is not
 * closed. CSV libraries do not fit: d3-dsv and Papa Parse misread a blank before a quote, and let a stray quote swallow
 * later lines, while csv-parse is several times slower.
 */
function splitCells(line: string, separator: string, most?: number): string[] | undefined {
  if (separator.trim() === '' && separator !== '\t') return line.trim().split(separator === ' ' ? / +/ : / {2,}/);
  if (most === undefined && !line.includes('"')) return line.split(separator).map((cell) => cell.trim());
  const cells: string[] = [];
  for (let from = 0; ;) {
    const start = from + (/^ */.exec(line.slice(from))?.[0].length ?? 0);
    let end = start;
    if (line[start] === '"') {
      do end = line.indexOf('"', end + 1) + 1;
      while (end > 0 && line[end] === '"');
      if (end === 0) return undefined;
    }
    const next = line.indexOf(separator, end);
    if (next >= 0 && cells.length + 1 === most) return [...cells, line.slice(start).trim()];
    const quoted = end > start ? line.slice(start + 1, end - 1).replaceAll('""', '"') : '';
    cells.push(quoted + line.slice(end, next < 0 ? line.length : next).trim());
    if (next < 0) return cells;
    from = next + 1;
  }
}
