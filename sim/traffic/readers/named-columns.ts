import { InputError } from '../../input/input-error.ts';
import { type Times, type TimeUnit, timesLike } from '../../input/moments.ts';
import { numbersLike } from '../../input/numbers.ts';
import { type Aliases, columnsOf, tableShapeOf } from '../../input/table.ts';
import { accessLog, type LineReader } from './access-log.ts';
import { LogClock } from './clock.ts';
import { fieldNamed } from './fields.ts';
import { BadField, type NamedFields, type TraceFormat } from './format.ts';
import { isObject, jsonLine } from './json-line.ts';
import type { LoggedRequest } from './logged-request.ts';
import { isMessage } from './messages.ts';

/** Names of columns, as people and servers that log JSON write them. If a table has several for one column, the first in this list counts. */
const COLUMNS = {
  time: names(
    'msec time_iso8601 timestamp time ts datetime date time_local start_time event_time time_s time_ms time_us time_ns',
    'timestamp_ms timestamp_us timestamp_ns time_micros EdgeStartTimestamp EdgeEndTimestamp',
  ),
  key: names('key object object_id object_key object_name obj obj_id cs_object blob file filename'),
  url: names(
    'request_uri url uri path request_url request_path cs_uri ClientRequestURI ClientRequestPath',
    'x-envoy-origin-path',
  ),
  request: names('request'),
  id: names('id name'),
  bucket: names('bucket bucket_name cs_bucket'),
  operation: names('operation op method verb request_method http_method cs_method ClientRequestMethod'),
  objectSize: names('object_size obj_size'),
  size: names('size size_bytes bytes content_length length'),
  sent: names('body_bytes_sent bytes_sent response_size sc_bytes EdgeResponseBodyBytes EdgeResponseBytes'),
  received: names('bytes_received request_length request_size cs_bytes ClientRequestBytes'),
  status: names('status status_code response_code http_status sc_status EdgeResponseStatus'),
  client: names('client client_ip remote_addr remote_ip c_ip ip client_id user user_id'),
  host: names('http_host host server_name vhost authority ClientRequestHost'),
  seconds: names('request_time duration_s latency_s response_time_s took_s'),
  milliseconds: names('duration_ms latency_ms response_time_ms took_ms request_time_ms EdgeTimeToFirstByteMs'),
  range: names('range http_range'),
  microseconds: names('duration_us latency_us response_time_us took_us time_taken_micros'),
} satisfies Aliases<string>;

function names(...texts: readonly string[]): readonly string[] {
  return texts.join(' ').split(' ');
}

type Column = keyof typeof COLUMNS;

/** `time_ms`, `Time (ms)` */
const UNIT_IN_TITLE = /[^a-z](s|ms|us|µs|ns)\W*$/i;
const UNITS: Readonly<Record<string, TimeUnit>> = { s: 's', ms: 'ms', us: 'µs', µs: 'µs', ns: 'ns' };

/** Columns that are parsed like the fields of logs. */
const FIELDS = (['url', 'request', 'bucket', 'status', 'client', 'host', 'range'] as const).map(
  (column) => [column, fieldNamed(column)] as const,
);

/** Columns of response times, with their unit in ms. */
const DURATIONS = [
  ['seconds', 1000],
  ['milliseconds', 1],
  ['microseconds', 1e-3],
] as const;

/** Words for the methods. */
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

/** Null markers of databases and spreadsheets. */
const NOTHING = /^(?:|-|n\/?a|nan|null|none)$/i;

/** Lines whose fields have names. */
interface Rows {
  readonly columns: Readonly<Partial<Record<Column, number>>>;
  readonly titles: readonly string[];
  /** Lines before the first row. */
  readonly head: number;
  readonly separator: string;
  samples(column: Column): readonly string[];
  /** The cells of a line, '' where one is empty; undefined if it is no row. */
  read(line: string): ((column: Column) => string) | undefined;
  named(line: string): NamedFields;
  isMessage(line: string): boolean;
}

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
    matches: (line) => isTraffic(rowsOf([line])),
    reader: (first, unit) => new NamedReader(rowsOf(first), unit),
  });
}

function isTraffic(rows: Rows | undefined): rows is Rows {
  const { time, key, url, request, id } = rows?.columns ?? {};
  return time !== undefined && (key ?? url ?? request ?? id) !== undefined;
}

/** The required column that a header lacks; undefined if the lines have no header, or a complete one. */
export function missingColumn(lines: readonly string[]): string | undefined {
  const rows = lines[0]?.startsWith('{') ? objectRows(lines) : tableRows(lines);
  const columns = rows?.columns ?? {};
  if (Object.keys(columns).length < 2 || isTraffic(rows)) return undefined;
  return columns.time === undefined ? 'time (or timestamp, date)' : 'key (or object, url)';
}

function tableRows(lines: readonly string[]): Rows | undefined {
  const shape = lines[0]?.startsWith('{') ? undefined : tableShapeOf(lines, COLUMNS);
  if (shape === undefined) return undefined;
  const titles = shape.cells((lines[shape.head - 1] ?? '').replace(/^[#\s]+/, '')) ?? [];
  const read = (line: string) => {
    const cells = shape.cells(line);
    return cells === undefined ? undefined : (column: Column) => cells[shape.columns[column] ?? cells.length] ?? '';
  };
  const named = (line: string) => (shape.cells(line) ?? []).map((text, i) => [titles[i] ?? '', text] as const);
  return { ...shape, titles, read, named, isMessage: () => false };
}

function objectRows(lines: readonly string[]): Rows {
  const objects = lines
    .flatMap((line) => (line.startsWith('{') ? objectsIn(line) : []))
    .filter((each) => !isNotice(each));
  const titles = [...new Set(objects.flatMap((object) => Object.keys(object)))];
  const isEnvoy = ['duration', 'start_time', 'response_code'].every((title) => titles.includes(title));
  // Elsewhere a plain `duration` may have any unit.
  const columns = { ...(isEnvoy ? { milliseconds: titles.indexOf('duration') } : {}), ...columnsOf(titles, COLUMNS) };
  const reader = (object: JsonObject) => (column: Column) => textOf(object[titles[columns[column] ?? -1] ?? '']);
  return {
    columns,
    titles,
    head: 0,
    separator: ',',
    samples: (column) => objects.flatMap((object) => reader(object)(column) || []),
    read: (line) => {
      const object = jsonLine(line);
      return isNotice(object) ? undefined : reader(object);
    },
    named: (line) => Object.entries(jsonLine(line)).map(([name, value]) => [name, textOf(value)]),
    isMessage: (line) => !line.startsWith('{') && isMessage(line),
  };
}

type JsonObject = Readonly<Record<string, unknown>>;

/** A message of a server that writes all its output as JSON. */
function isNotice(object: JsonObject): boolean {
  if (!('level' in object)) return false;
  const { key, url, request, operation } = columnsOf(Object.keys(object), COLUMNS);
  return (key ?? url ?? request ?? operation) === undefined;
}

function objectsIn(line: string): readonly JsonObject[] {
  try {
    return [jsonLine(line)];
  } catch {
    return [];
  }
}

function textOf(value: unknown): string {
  return value === undefined || value === null || isObject(value) ? '' : String(value).trim();
}

class NamedReader implements LineReader {
  readonly gridMs: number = 0;
  readonly hasEpoch: boolean = false;
  readonly #rows: Rows | undefined;
  readonly #unit: TimeUnit | undefined;
  readonly #clock = new LogClock();
  #times: Times | undefined;
  readonly #numbers = new Map<Column, (text: string) => number>();
  #lines = 0;

  constructor(rows: Rows | undefined, unit: TimeUnit | undefined) {
    this.#rows = rows;
    this.#unit = unit;
    const samples = rows?.samples('time') ?? [];
    try {
      const ms = samples.map((text) => this.#timeMs(text));
      this.hasEpoch = this.#times?.dated === true;
      this.gridMs = gridOf(ms, samples);
    } catch (error) {
      // The line is refused when it is read.
      if (!(error instanceof InputError)) throw error;
    }
  }

  take(line: string, request: LoggedRequest): boolean {
    const rows = this.#rows;
    if (!isTraffic(rows)) throw new BadField('header', line, 'names of columns, time and key (or url) among them');
    if (this.#lines++ < rows.head) return false;
    const cell = rows.read(line);
    const time = cell?.('time') ?? '';
    // Files that were put together repeat their header.
    if (cell === undefined || time === rows.titles[rows.columns.time ?? 0]) return false;
    request.timeMs = this.#checked('time', () => this.#timeMs(time));
    for (const [column, field] of FIELDS) {
      // Python writes 200 as 200.0 if the column has gaps.
      const text = column === 'status' ? cell(column).replace(/\.0$/, '') : cell(column);
      if (text !== '' && !field.take(request, text, 0, text.length))
        throw new BadField(this.#title(column), text, field.accepted);
    }
    this.#takeDuration(cell, request);
    const { key, url, request: whole } = rows.columns;
    if (key !== undefined || (url ?? whole) === undefined) {
      request.object = cell(key === undefined ? 'id' : 'key');
      if (request.object === '' && request.bucket === '') throw new BadField(this.#title('key'), '', 'a name');
    }
    // Envoy logs plain TCP connections without method and path.
    if (request.status === 0 && NOTHING.test(cell('operation')) && request.method === '') return false;
    // Scanners send any word as a method, or none, and servers refuse them.
    if (
      request.status >= 400 &&
      request.method === '' &&
      rows.columns.operation !== undefined &&
      !methodCalled(cell('operation'))
    )
      return false;
    this.#takeOperation(cell('operation'), request);
    request.objectBytes = this.#bytes('objectSize', cell('objectSize'));
    request.sentBytes = this.#bytes('sent', cell('sent'));
    request.receivedBytes = this.#bytes('received', cell('received'));
    const size = this.#bytes('size', cell('size'));
    if (size >= 0) this.#takeSize(size, request);
    return true;
  }

  named(line: string): NamedFields {
    return this.#rows?.named(line) ?? [];
  }

  isMessage(line: string): boolean {
    return isTraffic(this.#rows) && this.#rows.isMessage(line);
  }

  notes(): readonly string[] {
    const { columns, titles = [] } = this.#rows ?? {};
    const assumed = UNIT_IN_TITLE.test(this.#title('time')) ? undefined : this.#times?.assumed;
    const isOwn = columns?.status === undefined;
    const ignored = titles.filter((title) => title !== '' && Object.keys(columnsOf([title], COLUMNS)).length === 0);
    return [
      ...(assumed === undefined ? [] : [`times are assumed to be ${assumed} from the start; --time-unit changes it`]),
      ...(columns?.operation === undefined && columns?.request === undefined
        ? ['every request is assumed to be a get, because no column is named operation, op or method']
        : []),
      ...(isOwn && ignored.length > 0 ? [`columns without a known name are not read: ${ignored.join(', ')}`] : []),
    ];
  }

  #takeSize(size: number, request: LoggedRequest): void {
    if (this.#rows?.columns.status === undefined) {
      request.objectBytes = size;
      return;
    }
    // With a status column, the size is the bytes sent (possibly a range or an error), or the nonzero size of a put.
    request.sentBytes = size;
    if (size > 0 && request.receivedBytes < 0) request.receivedBytes = size;
  }

  #timeMs(text: string): number {
    this.#times ??= timesLike(this.#rows?.samples('time') ?? [], {
      fromStart: UNITS[UNIT_IN_TITLE.exec(this.#title('time'))?.[1]?.toLowerCase() ?? 's'] ?? 's',
      unit: this.#unit,
      separator: this.#rows?.separator ?? ',',
    });
    // Most times are of this form, and this is the fastest way to read it.
    const ms = this.#clock.iso(text, 0, text.length);
    return Number.isNaN(ms) ? this.#times.ms(text) : ms;
  }

  #takeOperation(text: string, request: LoggedRequest): void {
    if (text === '') {
      if (this.#rows?.columns.operation !== undefined && request.method === '')
        throw new BadField(this.#title('operation'), text, ACCEPTED_WORDS);
      request.method ||= 'GET';
      return;
    }
    const method = methodCalled(text);
    if (method === undefined && !OTHER_METHODS.test(text))
      throw new BadField(this.#title('operation'), text, ACCEPTED_WORDS);
    request.method = method ?? text;
  }

  /** A number of bytes; -1 where the cell is empty. */
  #bytes(column: Column, text: string): number {
    if (NOTHING.test(text)) return -1;
    const bytes = Math.round(this.#number(column, text));
    if (!(bytes >= 0)) throw new BadField(this.#title(column), text, 'a number of bytes');
    return bytes;
  }

  /** The first column with a value counts: several hold the same time in different units. A negative time is unknown. */
  #takeDuration(cell: (column: Column) => string, request: LoggedRequest): void {
    for (const [column, unitMs] of DURATIONS) {
      const text = cell(column);
      if (NOTHING.test(text)) continue;
      // Servers log times with three decimals: 1.234 may be a thousand only in a spreadsheet's table with semicolons.
      const plain = this.#rows?.separator === ';' ? Number.NaN : Number(text);
      const value = Number.isNaN(plain) ? this.#number(column, text) : plain;
      if (!Number.isFinite(value)) throw new BadField(this.#title(column), text, 'a number');
      if (value < 0) continue;
      request.tookMs = value * unitMs;
      return;
    }
  }

  /** A number with the decimal mark of its column; NaN if the text is none. */
  #number(column: Column, text: string): number {
    let number = this.#numbers.get(column);
    if (number === undefined) {
      number = numbersLike(this.#rows?.samples(column) ?? [], this.#rows?.separator);
      this.#numbers.set(column, number);
    }
    const read = number;
    return this.#checked(column, () => read(text));
  }

  /** Adds the column's name to errors. */
  #checked<T>(column: Column, read: () => T): T {
    try {
      return read();
    } catch (error) {
      throw error instanceof InputError ? new InputError(`column ${this.#title(column)}: ${error.message}`) : error;
    }
  }

  #title(column: Column): string {
    return this.#rows?.titles[this.#rows.columns[column] ?? -1] ?? column;
  }
}

/** Also as object stores say it: GetObject, REST.GET.OBJECT. */
function methodCalled(text: string): string | undefined {
  return (
    METHODS.get(text) ??
    METHODS.get(
      text
        .normalize('NFKC')
        .toLowerCase()
        .replace(/^(?:rest|s3)\.|[._ ]?objects?$/g, ''),
    )
  );
}

/** The resolution of the times, over which requests with equal times are spread. */
function gridOf(ms: readonly number[], texts: readonly string[]): number {
  if (ms.some((time) => time % 1000 !== 0)) return 0;
  // A spreadsheet cuts the seconds off: 13.05.2024 08:15.
  return texts.length > 0 && texts.every((text) => /^[^:]*\d:\d\d(?: ?[ap]m)?$/i.test(text)) ? 60_000 : 1000;
}
