import { bytesPer, msPer, SECOND_MS, splitSize } from '../../base/units.ts';
import { InputError } from '../../input/input-error.ts';
import { type Times, type TimeUnit, timesLike } from '../../input/moments.ts';
import { noticeIf } from '../../input/notices.ts';
import { numbersLike } from '../../input/numbers.ts';
import { plainTitle } from '../../input/table.ts';
import { requireUtf8 } from '../../input/text.ts';
import type { Notice } from '../../notices/notice.ts';
import { BadField, type NamedFields, type TraceFormat } from './format.ts';
import type { LoggedRequest } from './logged-request.ts';
import { accessLog, type LineReader } from './shared/access-log.ts';
import { gridOf, LogClock } from './shared/clock.ts';
import { fieldNamed } from './shared/fields.ts';
import {
  type Cells,
  type Header,
  NULL_MARKER,
  objectRows,
  type PlacedColumn,
  type Rows,
  tableRows,
} from './shared/named-rows.ts';
import { isObjectCall } from './shared/request-translator.ts';
import { type ColumnName, meaningOf, REPEATED } from './shared/vocabulary.ts';

/** Columns that are parsed like the fields of logs. Later columns are more reliable, and override earlier columns. */
const FIELDS = (
  ['query', 'status', 'client', 'forwarded', 'host', 'range', 'contentRange', 'cache', 'agent'] as const
).map((column) => [column, fieldNamed(column)] as const);
const REQUEST = fieldNamed('request');
const URL = fieldNamed('url');
const REQUEST_LINE = /^[A-Z-]+ (?:[/*-]|https?:|.* HTTP\/)/;
const TIME_OF_DAY = /^\d\d?:\d\d/;
const TIME_UNITS: readonly TimeUnit[] = ['s', 'ms', 'µs', 'ns'];
/** The requests of a line are in memory together. */
const MAX_COUNT = 1_000_000;

/** The words that tables use for each HTTP method. */
const WORDS: Readonly<Record<string, string>> = {
  GET: 'get gets read r download fetch',
  PUT: 'put post set write w upload insert create update store',
  HEAD: 'head stat exists',
  DELETE: 'delete del remove',
  LIST: 'list ls scan',
};
const METHODS: ReadonlyMap<string, string> = new Map(
  Object.entries(WORDS).flatMap(([method, words]) => words.split(' ').map((word) => [word, method])),
);
const ACCEPTED_WORDS = [...METHODS.keys()].join(', ');
/** Methods that are not for objects. */
const OTHER_METHODS = /^(?:OPTIONS|PATCH|CONNECT|TRACE|PROPFIND|PROPPATCH|PURGE|MKCOL|REPORT|(?:UN)?LOCK|PRI)$/;

/**
 * Matches the name of an object store's call, such as `GetBucketAcl`, `REST.GET.ACL` or `get_acls`, as opposed to a
 * misspelt method.
 */
const CALL = /[a-z][A-Z]|\w[._]\w/;

/** A custom table: with commas, semicolons or tabs, and its columns in any order. */
export const table: TraceFormat = {
  ...namedColumns('table', 'a table with named columns, as CSV or TSV', tableRows),
  isHeaded: true,
};

/** Custom JSON lines, and those of nginx and other servers with a configured format. */
export const jsonLines = namedColumns('json-lines', 'JSON lines with named fields, as nginx writes them', objectRows);

function namedColumns(
  name: string,
  title: string,
  rowsOf: (lines: readonly string[]) => Rows | undefined,
): TraceFormat {
  return accessLog({
    name,
    title,
    gridMs: 0,
    matches: (line) => hasRequiredColumns(rowsOf([line])),
    reader: (first, unit) => {
      const rows = rowsOf(first);
      return hasRequiredColumns(rows) ? new NamedReader(rows, unit) : { take: refuseHeader, isMessage: () => false };
    },
  });
}

function refuseHeader(line: string): never {
  throw new BadField('header', line, 'names of columns, time and key (or url) among them');
}

function hasRequiredColumns(rows: Rows | undefined): rows is Rows {
  const { time, date, key, url, request, name } = rows?.header.columns ?? {};
  return (time ?? date) !== undefined && (key ?? url ?? request ?? name) !== undefined;
}

/** The required column that a header lacks; undefined if the lines have no header, or a complete one. */
export function missingColumn(lines: readonly string[]): string | undefined {
  const rows = lines[0]?.startsWith('{') ? objectRows(lines) : tableRows(lines);
  const columns = rows?.header.columns ?? {};
  if (Object.keys(columns).length < 2 || hasRequiredColumns(rows)) return undefined;
  return (columns.time ?? columns.date) === undefined ? 'time (or timestamp, date)' : 'key (or object, url)';
}

class NamedReader implements LineReader {
  readonly gridMs: number = 0;
  readonly hasEpoch: boolean = false;
  readonly hasCounts: boolean;
  readonly quotedBetween: string | undefined;
  readonly #rows: Rows;
  readonly #columns: Header['columns'];
  readonly #time: PlacedColumn | undefined;
  /** The column with the objects' names; undefined if their URLs name them. */
  readonly #key: 'key' | 'name' | undefined;
  readonly #count: PlacedColumn | undefined;
  readonly #unit: TimeUnit | undefined;
  readonly #clock = new LogClock();
  #times: Times | undefined;
  readonly #numbers = new Map<PlacedColumn, (text: string) => number>();
  readonly #durationUnits = new Map<PlacedColumn, number>();
  /** The title of a duration column that was ignored because its unit is unknown. */
  #unitless: string | undefined;
  #assumesGets = false;
  #lines = 0;

  constructor(rows: Rows, unit: TimeUnit | undefined) {
    this.#rows = rows;
    this.quotedBetween = rows.head > 0 ? rows.separator : undefined;
    this.#columns = rows.header.columns;
    // With its invalid byte ignored, the title `latency_µs` would mean seconds.
    for (const { title } of Object.values(rows.header.candidates).flat()) requireUtf8(title, rows.head || undefined);
    const { time, date, key, url, request } = this.#columns;
    this.#time = time ?? date;
    this.#key = key ? 'key' : (url ?? request) ? undefined : 'name';
    this.#unit = unit;
    this.#count = requestCountColumn(this.#columns);
    this.hasCounts = this.#count !== undefined;
    // Skipping malformed lines cannot help here, so the file is refused as a whole.
    for (const cells of rows.samples) this.#refuseMisleadingRow(cells);
    const samples = this.#timeSamples();
    try {
      const ms = samples.map((text) => this.#timeMs(text));
      this.hasEpoch = this.#times?.dated === true;
      this.gridMs = gridOf(ms, samples);
    } catch (error) {
      // A malformed time is reported later, when its line is parsed.
      if (!(error instanceof InputError)) throw error;
    }
  }

  take(line: string, request: LoggedRequest): boolean {
    if (this.#lines++ < this.#rows.head) return false;
    const cells = this.#rows.read(line);
    // Concatenated files repeat their header.
    if (cells === undefined || cellOf(cells, this.#time) === this.#time?.title) return false;
    request.timeMs = withColumnInErrors(this.#time, () => this.#timeMs(this.#timeText(cells)));
    const columns = this.#columns;
    takeTarget(this.#firstFilledCell(cells, 'url'), true, request);
    takeTarget(cellOf(cells, columns.request), false, request);
    for (const [column, field] of FIELDS) {
      const cell = REPEATED.includes(column) ? this.#firstFilledCell(cells, column) : cellOf(cells, columns[column]);
      if (cell === '') continue;
      // Python writes 200 as 200.0 if the column has gaps.
      const text = column === 'status' ? cell.replace(/\.0$/, '') : cell;
      if (!field.take(request, text, 0, text.length)) throw new BadField(this.#title(column), text, field.accepted);
    }
    request.client = request.client.replace(/^([\d.]+|\[.*\]):\d+$/, '$1');
    this.#takeDuration(cells, request);
    if (!this.#takeOperation(cells, request)) return false;
    this.#takeObject(cells, request);
    this.#takeSizes(cells, request);
    this.#refuseMisleadingRow(cells);
    this.#takeCount(cells, request);
    return true;
  }

  named(line: string): NamedFields {
    return this.#rows.header.named(this.#rows.read(line));
  }

  isMessage(line: string): boolean {
    return this.#rows.isMessage(line);
  }

  notices(): readonly Notice[] {
    const unit = (this.#unitFromTitle() === undefined && this.#times?.assumed) || '';
    const title = this.#unitless ?? '';
    return [
      ...noticeIf(unit !== '', 'time-unit-assumed', { unit }),
      ...noticeIf(this.#assumesGets, 'gets-assumed', {}),
      ...noticeIf(title !== '', 'duration-without-unit', { title }),
    ];
  }

  unread(): readonly string[] {
    const {
      header,
      samples: [first = []],
    } = this.#rows;
    const unused: ColumnName[] = (['key', 'name'] as const).filter((column) => column !== this.#key);
    if (this.#count === undefined) unused.push('count');
    if (this.#key !== undefined && this.#columns.bucket === undefined) unused.push('host');
    // Next to a date column, a `time` column with a small value such as 12 is no time stamp, so it is reported as
    // unread.
    const isSmall = (text = '') => Number(text) < 1e9;
    const isUnlike = (at: number) => isSmall(first[at]) !== isSmall(cellOf(first, this.#time));
    return [
      ...header.titles.filter((title, at) => /^(time|date)$/.test(meaningOf(title)?.column ?? '') && isUnlike(at)),
      ...header.unread(this.#hasOffsets() ? unused : [...unused, 'offset']),
    ];
  }

  /** Returns a column's cell, or the cell of an equivalent column if that cell is empty. */
  #firstFilledCell(cells: Cells, column: ColumnName): string {
    const usual = cellOf(cells, this.#columns[column]);
    if (usual !== '' && usual !== '-') return usual;
    const other = this.#rows.header.candidates[column]?.find((each) => !NULL_MARKER.test(cellOf(cells, each)));
    return other === undefined ? usual : cellOf(cells, other);
  }

  #takeObject(cells: Cells, request: LoggedRequest): void {
    const bucket = cellOf(cells, this.#columns.bucket).replace(/^-$/, '');
    if (this.#key === undefined) {
      // A request to a bucket's own host name lacks the bucket in its path.
      if (bucket === '') return;
      if (!request.target.split(/[/?]/, 2).includes(bucket)) request.target = `/${bucket}${request.target}`;
      request.host = '';
      return;
    }
    const key = cellOf(cells, this.#columns[this.#key]);
    request.bucket = bucket;
    request.object = key === '-' && bucket !== '' ? '' : key;
    const isOfNoObject = request.call !== '' && !isObjectCall(request.call);
    if (key === '' && bucket === '' && request.target === '' && !isOfNoObject)
      throw new BadField(this.#title(this.#key), '', 'a name');
  }

  /** @returns false if the line is no request */
  #takeOperation(cells: Cells, request: LoggedRequest): boolean {
    const { method, operation, request: line } = this.#columns;
    const verb = cellOf(cells, method);
    const name = cellOf(cells, operation);
    const text = verb === '' || (verb === 'POST' && methodNamed(name)) ? name : verb;
    request.method = methodNamed(text) ?? (OTHER_METHODS.test(text) ? text : request.method);
    const call = name.replace(/^s3[.:]/, '');
    // Method and URL together show what an unknown call does.
    const isOpen = (request.method === '' || request.target === '') && methodNamed(name) === undefined;
    if (isObjectCall(call) || (isOpen && CALL.test(call))) request.call = call;
    if (request.method !== '' || request.call !== '') return true;
    // Envoy logs plain TCP connections without a method. Scanners send arbitrary words as methods, which servers
    // refuse.
    if (request.status === 0 && NULL_MARKER.test(text)) return false;
    if (request.status >= 400 && ((method ?? operation) !== undefined || (line && request.target === ''))) return false;
    if (method ?? operation) throw new BadField(this.#title(method ? 'method' : 'operation'), text, ACCEPTED_WORDS);
    request.method = 'GET';
    this.#assumesGets = true;
    return true;
  }

  #takeCount(cells: Cells, request: LoggedRequest): void {
    const text = cellOf(cells, this.#count);
    if (this.#count === undefined || NULL_MARKER.test(text)) return;
    request.count = this.#number(this.#count, text);
    if (!(Number.isInteger(request.count) && request.count >= 0 && request.count <= MAX_COUNT))
      throw new BadField(this.#count.title, text, `a whole number of requests, up to ${MAX_COUNT}`);
  }

  /** Refuses a row that would be played with too few requests, or with objects that are too large. */
  #refuseMisleadingRow(cells: Cells): void {
    const { sampling, size, sent, received } = this.#columns;
    const rate = cellOf(cells, sampling);
    if (Number(rate) > 0 && Number(rate) !== 1)
      throw new InputError(
        `field ${sampling?.title} is ${rate}, so the log has only a sample of the requests; accepted: a full log, ` +
          'or this log with the field renamed and your real rate in --rate',
      );
    if (this.#count === undefined || !(this.#number(this.#count, cellOf(cells, this.#count)) > 1)) return;
    const bytes = [size, sent, received].find((column) => column && !/size|length/i.test(column.title));
    if (bytes !== undefined)
      throw new InputError(
        `field ${bytes.title} may hold the bytes of one request, or of all that ${this.#count.title} counts; ` +
          'accepted: the bytes of one request, in a field named size',
      );
  }

  #takeSizes(cells: Cells, request: LoggedRequest): void {
    const columns = this.#columns;
    request.objectBytes = Math.max(request.objectBytes, this.#bytes(cells, columns.objectSize));
    request.sentBytes = this.#bytes(cells, columns.sent);
    request.receivedBytes = this.#bytes(cells, columns.received);
    const offset = this.#hasOffsets() ? this.#bytes(cells, columns.offset) : -1;
    if (offset >= 0) request.firstByte = offset;
    // The bytes sent (possibly a range or an error), or the nonzero size of a put.
    const size = this.#bytes(cells, columns.size);
    if (request.sentBytes < 0) request.sentBytes = size;
    if (size > 0 && request.receivedBytes < 0) request.receivedBytes = size;
    if (columns.status !== undefined) return;
    const [, first, last] = /(\d+)-(\d+)$/.exec(cellOf(cells, columns.range)) ?? [];
    if (last !== undefined && columns.sent === undefined) request.sentBytes = Number(last) - Number(first) + 1;
    // Without a status, a request counts as a range if it has an offset or sent less than the whole object.
    const isRange = request.firstByte >= 0 || (request.sentBytes > 0 && request.sentBytes < request.objectBytes);
    if (isRange) request.status = 206;
    if (request.objectBytes < 0 && (!isRange || size > request.sentBytes)) request.objectBytes = size;
  }

  /**
   * Whether the `offset` column is an offset into the object. Log shippers add a field of that name for the line's
   * position in its file.
   */
  #hasOffsets(): boolean {
    const { offset, status, size, sent } = this.#columns;
    return (size ?? sent) !== undefined && (status === undefined || offset?.title !== 'offset');
  }

  /** Returns the time stamp's text, joined with the date if that has a column of its own. */
  #timeText(cells: Cells): string {
    const text = cellOf(cells, this.#time);
    const { date } = this.#columns;
    return date !== undefined && TIME_OF_DAY.test(text) ? `${cellOf(cells, date)} ${text}` : text;
  }

  #timeSamples(): readonly string[] {
    return this.#rows.samples.flatMap((cells) => this.#timeText(cells) || []);
  }

  #unitFromTitle(): TimeUnit | undefined {
    return TIME_UNITS.find((unit) => msPer(unit) === this.#time?.unit);
  }

  #timeMs(text: string): number {
    this.#times ??= timesLike(this.#timeSamples(), {
      fromStart: this.#unitFromTitle() ?? 's',
      unit: this.#unit,
      separator: this.#rows.separator,
    });
    // Most times are in ISO format, which this parser reads fastest.
    const ms = this.#clock.iso(text, 0, text.length);
    return Number.isNaN(ms) ? this.#times.ms(requireUtf8(text)) : ms;
  }

  /** A number of bytes; -1 where the cell is empty. */
  #bytes(cells: Cells, column: PlacedColumn | undefined): number {
    const text = cellOf(cells, column);
    if (column === undefined || NULL_MARKER.test(text) || text === '-1') return -1;
    const [count, unit] = splitSize(text);
    const bytes = Math.round(this.#number(column, count) * (unit === '' ? (column.unit ?? 1) : bytesPer(unit, 1000)));
    if (!(bytes >= 0)) throw new BadField(column.title, text, 'a number of bytes');
    return bytes;
  }

  /**
   * Reads the duration from the first column that has a value, since several may hold the same time in different units.
   * A negative duration means unknown.
   */
  #takeDuration(cells: Cells, request: LoggedRequest): void {
    const { header, separator } = this.#rows;
    let unitless: string | undefined;
    for (const column of header.candidates.duration ?? []) {
      const text = cellOf(cells, column);
      if (NULL_MARKER.test(text)) continue;
      const usualMs = this.#durationUnits.get(column) ?? column.unit ?? usualUnitMs(column.title, header);
      this.#durationUnits.set(column, usualMs);
      const [count, unit] = splitSize(text);
      // Servers log times with three decimals, so the dot in 1.234 can be a thousands separator only in a spreadsheet's
      // table with semicolons.
      const plain = separator === ';' ? Number.NaN : Number(count);
      const unitMs = unit === '' ? usualMs : msPer(unit);
      const ms = unitMs && (Number.isNaN(plain) ? this.#number(column, count) : plain) * unitMs;
      if (ms >= 0 && Number.isFinite(ms)) {
        request.tookMs = ms;
        return;
      }
      if (Number.isNaN(usualMs)) unitless ??= column.title;
      else if (!(ms < 0)) throw new BadField(column.title, text, 'a number');
    }
    this.#unitless ??= unitless;
  }

  /** A number with the decimal mark of its column; NaN if the text is none. */
  #number(column: PlacedColumn, text: string): number {
    const { samples, separator } = this.#rows;
    const read =
      this.#numbers.get(column) ??
      numbersLike(
        samples.map((cells) => splitSize(cellOf(cells, column))[0]),
        separator,
      );
    this.#numbers.set(column, read);
    return withColumnInErrors(column, () => read(text));
  }

  #title(column: ColumnName): string {
    return this.#columns[column]?.title ?? column;
  }
}

/** The column that says how many requests a row stands for; undefined if its title seems to count something else. */
function requestCountColumn({ count, status, duration, offset }: Header['columns']): PlacedColumn | undefined {
  const title = plainTitle(count?.title ?? '');
  // A server numbers its requests, and counts the earlier hits of a cached object.
  if (status !== undefined && /^(?:requestcount|hits)$/.test(title)) return undefined;
  // A row with an offset or a duration is one call, which may count its bytes or its results.
  return title === 'count' && (offset ?? duration) !== undefined ? undefined : count;
}

function cellOf(cells: Cells, column: PlacedColumn | undefined): string {
  return column === undefined ? '' : (cells[column.at] ?? '');
}

/** Adds the column's name to errors. */
function withColumnInErrors<T>(column: PlacedColumn | undefined, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof InputError ? new InputError(`column ${column?.title}: ${error.message}`) : error;
  }
}

/** Ceph's `uri` is a whole request line, and Logstash's `request` only a path. */
function takeTarget(cell: string, isUrl: boolean, request: LoggedRequest): void {
  const text = cell.startsWith('"') && cell.endsWith('"') ? cell.slice(1, -1) : cell;
  if (text === '') return;
  if (REQUEST_LINE.test(text) || (!isUrl && /^[A-Z]+ /.test(text))) REQUEST.take(request, text, 0, text.length);
  else if (isUrl || /^(?:\/|https?:)/.test(text)) URL.take(request, text, 0, text.length);
}

/** The unit of a duration whose title names none, if the other titles show who wrote it; else NaN. */
function usualUnitMs(title: string, header: Header): number {
  const isNginx = /(^|\.)(request[ _-]?time|rt)$/i.test(title);
  if (isNginx || (/taken$/.test(title) && header.has('x-edge-location'))) return SECOND_MS;
  if (title === 'event.duration') return msPer('ns');
  const isEnvoy = title === 'duration' && header.has('response_code') && header.has('start_time', 'response_flags');
  const isS3 = /^total_?time$/i.test(title) && header.columns.bucket !== undefined;
  return isEnvoy || isS3 ? 1 : Number.NaN;
}

/**
 * Returns the HTTP method that a word stands for, including object stores' spellings such as GetObject and
 * REST.GET.OBJECT.
 */
function methodNamed(text: string): string | undefined {
  return (
    METHODS.get(text.toLowerCase()) ??
    METHODS.get(
      text
        .normalize('NFKC')
        .toLowerCase()
        .replace(/^(?:rest|s3)\.|[._ ]?objects?$/g, ''),
    )
  );
}
