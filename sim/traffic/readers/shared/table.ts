import { InputError } from '../../../input/input-error.ts';
import type { Notice } from '../../../notices/notice.ts';
import type { RecordedOperation } from '../../request.ts';
import { BadField, type LineParser, type TraceFormat, type TraceRecord } from '../format.ts';
import { unreadNotices } from './vocabulary.ts';

/**
 * One line of a table: its fields by the names of their columns. Every method throws BadField if the field is missing
 * or malformed.
 */
export class LogRow {
  readonly #columns: readonly string[];
  readonly #cells: readonly string[];
  /** Number of the line among those of the table, from 0. */
  readonly index: number;

  constructor(columns: readonly string[], cells: readonly string[], index: number) {
    this.#columns = columns;
    this.#cells = cells;
    this.index = index;
  }

  /** The raw field; undefined where the line is too short, or the table has no such column. */
  cell(column: string): string | undefined {
    return this.#cells[this.#columns.indexOf(column)]?.trim();
  }

  text(column: string, accepted = 'a name'): string {
    const found = this.cell(column);
    if (!found) throw new BadField(column, found, accepted);
    return found;
  }

  whole(column: string): number {
    const found = this.cell(column);
    const value = found !== undefined && /^\d+$/.test(found) ? Number(found) : Number.NaN;
    if (!Number.isSafeInteger(value)) throw new BadField(column, found, 'a whole number from 0');
    return value;
  }

  /** A number from 0, with or without a fraction. */
  decimal(column: string): number {
    const found = this.cell(column);
    const value = found ? Number(found) : Number.NaN;
    if (!(value >= 0 && value < Number.POSITIVE_INFINITY)) throw new BadField(column, found, 'a number from 0');
    return value;
  }

  operation(column: string, operationWords: ReadonlyMap<string, RecordedOperation>): RecordedOperation {
    const op = operationWords.get(this.cell(column) ?? '');
    if (!op) throw new BadField(column, this.cell(column), [...operationWords.keys()].join(', '));
    return op;
  }
}

type About = Omit<TraceFormat, 'matches' | 'parser' | 'recordBytes'>;

/** A format of lines whose fields have one separator between them. */
interface Table extends About {
  readonly separator: string;
  /** Converts a row to records. Returns none for a row that is no request for an object. */
  record(row: LogRow): TraceRecord | readonly TraceRecord[];
}

/** A table whose columns are known by their order; a line may have any of these forms, recognised by its length. */
export interface PlainTable extends Table {
  readonly forms: readonly (readonly string[])[];
  /** Matches the optional header line that names the columns. */
  readonly header?: RegExp;
  /** A pattern that tells this format's lines from other formats' lines with as many fields. */
  readonly mark?: RegExp;
  /** Assumptions about every such file. */
  readonly notices?: readonly Notice[];
}

/** A format with a fixed order of columns. A line fits if it can be parsed. */
export function plainTable({
  separator,
  forms,
  header,
  mark,
  notices = [],
  record,
  ...about
}: PlainTable): TraceFormat {
  const parser = (): LineParser => {
    let lines = 0;
    return {
      parse(line) {
        if (header?.test(line)) return [];
        const cells = line.split(separator);
        const longest = forms.reduce((a, b) => (b.length > a.length ? b : a));
        const columns = forms.find(({ length }) => length === cells.length) ?? longest;
        if (cells.length > columns.length)
          throw new BadField('line', line, `${columns.length} fields at most: ${columns.join(', ')}`);
        return recordsOf(record(new LogRow(columns, cells, lines++)));
      },
      notices: () => notices,
    };
  };
  const isWhole = (line: string) => forms.some(({ length }) => line.split(separator).length === length);
  const matches = (line: string) => isWhole(line) && mark?.test(line) !== false && canRead(parser(), line);
  return { ...about, parser, matches: (line) => header?.test(line) || matches(line) };
}

/** A table whose first line names its columns, which may come in any order. */
export interface HeadedTable extends Table {
  /** Columns that identify the format. */
  readonly needs: readonly string[];
  /** Matches the format's other known columns. Any further column is reported as unread. */
  readonly others: RegExp;
  /** A pattern that tells this format's header from the headers of other tables with the same columns. */
  readonly mark?: RegExp;
  /** Other names under which columns occur. */
  readonly aliases?: Readonly<Record<string, string>>;
}

/** Creates a format whose columns are found by their names in the header line. */
export function headedTable({
  separator,
  needs,
  others,
  mark,
  aliases = {},
  record,
  ...about
}: HeadedTable): TraceFormat {
  const columnsOf = (line: string) =>
    line.split(separator).map((cell) => {
      const name = cell.trim().toLowerCase();
      return aliases[name] ?? name;
    });
  const isHeader = (line: string) => needs.every((column) => columnsOf(line).includes(column));
  const parser = (): LineParser => {
    let columns: readonly string[] | undefined;
    let lines = 0;
    return {
      parse(line) {
        if (columns !== undefined) return recordsOf(record(new LogRow(columns, line.split(separator), lines++)));
        if (!isHeader(line)) throw new BadField('header', line, `names of columns, ${needs.join(' and ')} among them`);
        columns = columnsOf(line);
        return [];
      },
      notices: () =>
        unreadNotices((columns ?? []).filter((name) => name && !needs.includes(name) && !others.test(name))),
    };
  };
  return { ...about, isHeaded: true, parser, matches: (line) => isHeader(line) && mark?.test(line) !== false };
}

/** A format of binary records of equal length. */
interface BinaryTable extends About {
  readonly recordBytes: number;
  matches(record: Buffer): boolean;
  record(record: Buffer): TraceRecord | readonly TraceRecord[];
}

export function binaryTable({ matches, record, ...about }: BinaryTable): TraceFormat {
  const parse = (text: string) => recordsOf(record(Buffer.from(text, 'latin1')));
  return { ...about, matches: (text) => matches(Buffer.from(text, 'latin1')), parser: () => ({ parse }) };
}

function recordsOf(found: TraceRecord | readonly TraceRecord[]): readonly TraceRecord[] {
  return 'op' in found ? [found] : found;
}

function canRead(parser: LineParser, line: string): boolean {
  try {
    return parser.parse(line).length > 0;
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}

/** Words that stand for operations: `{ get: ['read', 'r'] }`. */
export function operationWords(
  byOperation: Readonly<Partial<Record<RecordedOperation, readonly string[]>>>,
): ReadonlyMap<string, RecordedOperation> {
  const entries = Object.entries(byOperation) as [RecordedOperation, readonly string[]][];
  return new Map(entries.flatMap(([op, names]) => names.map((name) => [name, op] as const)));
}

/** Gap between requests in a format without times: 1,000 per second, which `timeScale` changes. */
export const PACE_MS = 1;
