import type { TimeUnit } from '../../../input/moments.ts';
import { noticeIf } from '../../../input/notices.ts';
import type { Notice } from '../../../notices/notice.ts';
import type { MeanSizes, TraceFormat } from '../format.ts';
import { LoggedRequest } from '../logged-request.ts';
import { accessLog, type LineReader } from '../shared/access-log.ts';
import { AT_THE_CLIENT, type CellLookup, jsonLayout, ResultsParser, tableLayout } from './results.ts';

/** `k6 run --out json` and `--out csv`: https://grafana.com/docs/k6/latest/results-output/real-time/json. */
export const k6: TraceFormat = {
  ...accessLog({
    name: 'k6',
    title: 'results of k6, as JSON or CSV',
    gridMs: 0,
    durations: AT_THE_CLIENT,
    matches: (line) => CSV_HEADER.test(line) || (JSON_TYPE.test(line) && line.includes('"metric"')),
    reader: (first, unit) => new K6Reader(first, unit),
  }),
  isHeaded: true,
};

const JSON_TYPE = /^\{.*"type": ?"(?:Point|Metric)"/s;
const CSV_HEADER = /^(?=.*metric.name)(?=.*metric.value)(?=.*\burl\b)/i;

const PATHS = {
  metric: 'metric',
  time: 'data.time',
  value: 'data.value',
  method: 'data.tags.method',
  url: 'data.tags.url',
  status: 'data.tags.status',
};
type Column = keyof typeof PATHS;
const TITLES = {
  metric: ['metric_name'],
  time: ['timestamp'],
  value: ['metric_value'],
  method: ['method'],
  url: ['url'],
  status: ['status'],
};

/** Most lines are of other metrics, and need not be parsed. */
const READ_METRICS = /http_req_duration|data_(?:sent|received)|iteration_duration/;
/** A request with the tag `name` has that name as its URL. */
const WHOLE_URL = /^https?:\/\//i;
/** What stands for a variable in a name that looks like a URL: `:id`, `{id}`, `<id>`, `[id]`, `*`, or `${}`. */
const PLACEHOLDER = /[/=](?::[a-z_]\w*|\[[a-z_]+\])(?=[/?&.]|$)|\/\*|\{(?:[a-z_][\w.]*)?\}|<[a-z_][\w:]*>/i;
/** Real paths have dollars too (Azure's `$web`, OData's `$value`), so only names like `$userId` are variables. */
const DOLLAR_PLACEHOLDER = /[/=]\$(?:(?:\w+_)?(?:id|ID|key|KEY)|\w*[a-z](?:Id|ID|Key))(?=[/?&.]|$)/;
const FIRST_REDIRECT = 300;

/**
 * k6 writes a line for each metric of a request, at its end. It counts bytes only by iteration of the script, so a
 * request has a size of its own only if no other ended during its iteration. Of the others, the gets that were served
 * share what was received, and the puts that were answered what was sent.
 */
class K6Reader implements LineReader {
  readonly gridMs: number;
  readonly quotedBetween: string | undefined;
  readonly #read: (line: string) => CellLookup<Column> | undefined;
  readonly #results: ResultsParser<Column>;
  /** The latest request, which waits for the end of its iteration. */
  #held: LoggedRequest | undefined;
  /** The end of the latest request, and that of all before it. */
  #endMs = Number.NEGATIVE_INFINITY;
  #earlierEndMs = Number.NEGATIVE_INFINITY;
  /** The bytes of the latest iteration, as the client saw them. */
  readonly #iteration = { sent: -1, received: -1 };
  /** The requests without a size of their own, and their bytes. */
  readonly #unsized = { gets: 0, puts: 0, sent: 0, received: 0 };
  #grouped = 0;

  constructor(first: readonly string[], unit: TimeUnit | undefined) {
    const layout = first.some((line) => line.startsWith('{')) ? jsonLayout(PATHS) : tableLayout(first, TITLES, []);
    this.#read = layout.read;
    this.#results = new ResultsParser<Column>(layout, first, unit);
    this.gridMs = this.#results.gridMs;
    this.quotedBetween = layout.separator;
  }

  take(line: string, request: LoggedRequest): boolean {
    const row = READ_METRICS.test(line) ? this.#read(line) : undefined;
    // The line that declares a metric has no value.
    if (row === undefined || row('value') === '') return false;
    const metric = row('metric');
    if (metric === 'http_req_duration') return this.#onRequest(row, request);
    if (metric === 'iteration_duration') return this.#onIterationEnd(row, request);
    if (metric === 'data_sent' || metric === 'data_received') {
      const bytes = this.#results.number(row, 'value');
      const direction = metric === 'data_sent' ? 'sent' : 'received';
      this.#iteration[direction] = bytes;
      this.#unsized[direction] += bytes;
    }
    return false;
  }

  last(request: LoggedRequest): boolean {
    if (this.#held === undefined) return false;
    Object.assign(request, this.#held);
    this.#held = undefined;
    return true;
  }

  meanSizes(): MeanSizes {
    const { gets, puts, sent, received } = this.#unsized;
    return {
      ...(gets > 0 && received > 0 && { unknownSizeBytes: Math.ceil(received / gets) }),
      ...(puts > 0 && sent > 0 && { unknownPutBytes: Math.ceil(sent / puts) }),
    };
  }

  notices(): readonly Notice[] {
    return noticeIf(this.#grouped > 0, 'urls-grouped', { count: this.#grouped });
  }

  /** Keeps this request until its later rows have completed it, and emits the previous one. */
  #onRequest(row: CellLookup<Column>, request: LoggedRequest): boolean {
    const next = new LoggedRequest();
    const endMs = this.#results.timeMs(row);
    next.tookMs = this.#results.number(row, 'value');
    // Whole seconds stay whole, so that their requests are spread over them.
    next.timeMs = endMs - (this.gridMs === 0 ? next.tookMs : this.gridMs * Math.round(next.tookMs / this.gridMs));
    for (const column of ['method', 'url'] as const) this.#results.take(row, column, next);
    if (row('status') !== '') this.#results.take(row, 'status', next);
    const isComplete = this.last(request);
    this.#earlierEndMs = Math.max(this.#earlierEndMs, this.#endMs);
    this.#endMs = endMs;
    this.#countUnsized(next, 1);
    const url = row('url');
    if (WHOLE_URL.test(url) && !PLACEHOLDER.test(url) && !DOLLAR_PLACEHOLDER.test(url)) this.#held = next;
    else this.#grouped++;
    return isComplete;
  }

  #onIterationEnd(row: CellLookup<Column>, request: LoggedRequest): boolean {
    const startMs = this.#results.timeMs(row) - this.#results.number(row, 'value');
    const isAlone = this.gridMs === 0 && this.#earlierEndMs < startMs && startMs < this.#endMs;
    const { sent, received } = this.#iteration;
    if (!isAlone || sent <= 0 || !this.last(request)) return false;
    request.receivedBytes = sent;
    request.sentBytes = received;
    this.#countUnsized(request, -1);
    this.#unsized.sent -= sent;
    this.#unsized.received -= received;
    return true;
  }

  #countUnsized({ method, status }: LoggedRequest, change: number): void {
    if (status === 0) return;
    if (method === 'GET' && status < FIRST_REDIRECT) this.#unsized.gets += change;
    if (method === 'PUT' || method === 'POST') this.#unsized.puts += change;
  }
}
