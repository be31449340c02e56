import { type Times, type TimeUnit, timesLike } from '../../../input/moments.ts';
import { numbersLike } from '../../../input/numbers.ts';
import { type Aliases, type TableShape, tableShapeOf } from '../../../input/table.ts';
import { BadField, unlessMalformed } from '../format.ts';
import type { LoggedRequest } from '../logged-request.ts';
import { gridOf, LogClock } from '../shared/clock.ts';
import { fieldNamed } from '../shared/fields.ts';
import { jsonLine, valueAt } from '../shared/json-line.ts';
import { NULL_MARKER } from '../shared/named-rows.ts';

/**
 * The results of load tests are a client's log: what it received is the answer, and what it sent is the request. A
 * `LoggedRequest` has the server's view.
 */

export const AT_THE_CLIENT = 'at the client, from the request to the last byte received';

/** The cells of a line by their columns; '' if the line has none. */
export type CellLookup<Column extends string> = (column: Column) => string;

interface Layout<Column extends string> {
  /** Undefined for a line that is no row, such as a header. */
  read(line: string): CellLookup<Column> | undefined;
  title(column: Column): string | undefined;
  /** Undefined for JSON. */
  readonly separator?: string;
}

/** Rows of JSON lines. @param paths - Such as `data.tags.url`. */
export function jsonLayout<Column extends string>(paths: Readonly<Record<Column, string>>): Layout<Column> {
  return {
    title: (column) => paths[column],
    read(line) {
      const object = jsonLine(line);
      return (column) => String(valueAt(object, [paths[column].split('.')]) ?? '').trim();
    },
  };
}

/** Rows of a table, and the titles that are not among `names`. @param order - Of the columns, if it has no header. */
export function tableLayout<Column extends string>(
  first: readonly string[],
  names: Aliases<Column | 'time'>,
  order: readonly NoInfer<Column | 'time'>[],
): Layout<Column | 'time'> & Pick<TableShape<Column>, 'ignored'> {
  const shape = tableShapeOf(first, names, { order });
  const titleLines = new Set(first.slice(0, shape?.head));
  return {
    separator: shape?.separator ?? ',',
    ignored: shape?.ignored ?? [],
    title: (column) => shape?.title(column),
    read(line) {
      // Results that were appended to a file, or joined, repeat the header.
      const cells = titleLines.has(line) ? undefined : shape?.cells(line);
      return cells && ((column) => cells[shape?.columns[column] ?? cells.length] ?? '');
    },
  };
}

/** Parses the cells of results, whose first lines show how times and numbers are written. */
export class ResultsParser<Column extends string> {
  readonly #layout: Layout<Column | 'time'>;
  readonly #samples: readonly CellLookup<Column | 'time'>[];
  readonly #unit: TimeUnit | undefined;
  readonly #clock = new LogClock();
  readonly #numbers = new Map<Column, (text: string) => number>();
  #times: Times | undefined;
  readonly gridMs: number;

  constructor(layout: Layout<Column | 'time'>, first: readonly string[], unit: TimeUnit | undefined) {
    this.#layout = layout;
    this.#unit = unit;
    this.#samples = first.flatMap((line) => unlessMalformed(() => layout.read(line)) ?? []);
    const timed = this.#samples.filter((row) => row('time') !== '');
    const ms = timed.flatMap((row) => unlessMalformed(() => this.timeMs(row)) ?? []);
    this.gridMs = gridOf(ms, this.#cellsOf('time'));
  }

  timeMs(row: CellLookup<'time'>): number {
    const text = row('time');
    const ms = this.#clock.iso(text, 0, text.length);
    if (!Number.isNaN(ms)) return ms;
    const { separator = ',' } = this.#layout;
    this.#times ??= timesLike(this.#cellsOf('time'), { fromStart: 'ms', unit: this.#unit, separator });
    return this.#times.ms(text);
  }

  /** A number from 0; -1 if the cell has no value. */
  number(row: CellLookup<Column>, column: Column): number {
    const text = row(column);
    if (NULL_MARKER.test(text)) return -1;
    const read = this.#numbers.get(column) ?? numbersLike(this.#cellsOf(column), this.#layout.separator);
    this.#numbers.set(column, read);
    const value = read(text);
    if (value >= 0) return value;
    throw new BadField(this.#layout.title(column) ?? column, text, 'a number from 0');
  }

  /** Parses a cell as the field of `fields.ts` that has its column's name. */
  take(row: CellLookup<Column>, column: Column & ('method' | 'url' | 'status'), request: LoggedRequest): void {
    const field = fieldNamed(column);
    // Python writes the status 200 as 200.0 if the column has gaps.
    const text = column === 'url' ? row(column) : row(column).toUpperCase().replace(/\.0+$/, '');
    if (!field.take(request, text, 0, text.length))
      throw new BadField(this.#layout.title(column) ?? column, text || undefined, field.accepted);
  }

  #cellsOf(column: Column | 'time'): readonly string[] {
    return this.#samples.flatMap((row) => row(column) || []);
  }
}
