import type { TimeUnit } from '../../../input/moments.ts';
import { noticeIf } from '../../../input/notices.ts';
import { plainTitle } from '../../../input/table.ts';
import type { Notice } from '../../../notices/notice.ts';
import type { TraceFormat } from '../format.ts';
import { LoggedRequest } from '../logged-request.ts';
import { accessLog, type LineReader } from '../shared/access-log.ts';
import { NULL_MARKER } from '../shared/named-rows.ts';
import { AT_THE_CLIENT, type CellLookup, ResultsParser, tableLayout } from './results.ts';

/** JMeter's results (JTL) as CSV: https://jmeter.apache.org/usermanual/listeners.html#csvlogformat. */
export const jmeter: TraceFormat = {
  ...accessLog({
    name: 'jmeter',
    title: 'results of JMeter, as CSV',
    gridMs: 0,
    durations: AT_THE_CLIENT,
    matches: (line) => isHeader(line) || DEFAULT_ROW.test(line),
    reader: (first, unit) => new JmeterReader(first, unit),
  }),
  isHeaded: true,
};

/** The columns in JMeter's default order. */
const DEFAULT_TITLES = {
  time: ['timeStamp'],
  elapsed: ['elapsed'],
  label: ['label'],
  status: ['responseCode'],
  message: ['responseMessage'],
  thread: ['threadName'],
  dataType: ['dataType'],
  success: ['success'],
  failure: ['failureMessage'],
  bytes: ['bytes'],
  sentBytes: ['sentBytes'],
  groupThreads: ['grpThreads'],
  allThreads: ['allThreads'],
  url: ['URL'],
  latency: ['Latency'],
  idle: ['IdleTime'],
  connect: ['Connect'],
};
/** JMeter does not log the method, but `sample_variables` can add it. */
const TITLES = { ...DEFAULT_TITLES, samples: ['SampleCount'], method: ['method', 'httpMethod', 'requestMethod'] };
type Column = keyof typeof TITLES;
const IRRELEVANT_TITLE = /^(?:Filename|Encoding|ErrorCount|Hostname)$/i;
/** A row of the default columns, in a file without a header. */
const DEFAULT_ROW = /^\d{13},\d+,.*,(?:true|false),.*(?:,\d+){4},.*(?:,\d+){3}$/;

const METHOD_IN_LABEL = /(?<![A-Za-z])(?:GET|HEAD|PUT|POST|DELETE)(?![A-Za-z])/;
/** Servers refuse longer headers by default, so a larger request has a body. */
const MAX_HEADER_BYTES = 8_192;
const CREATED = 201;
/** A sample with redirects or embedded resources is followed by its parts, whose labels end with -0, -1 and so on. */
const PART = /^(.*)-(\d+)$/s;
const TRANSACTION = /^Number of samples in transaction/;
/** Threads write their rows in turns, so a sample waits for its parts until this many others have followed. */
const MAX_HELD_SAMPLES = 2_000;

function isHeader(line: string): boolean {
  const titles = line.split(/[,;\t|]/).map(plainTitle);
  const has = (title: string) => titles.includes(title);
  return has('timestamp') && has('label') && ['responsecode', 'threadname', 'allthreads'].some(has);
}

/** A sample, which is held back until later rows show whether it only sums up others. */
interface Sample {
  readonly label: string;
  readonly request: LoggedRequest;
  readonly isMethodAssumed: boolean;
  /** Redirects and embedded resources inherit the label of their sample, but not its method. */
  readonly isFollowUp: boolean;
  hasParts: boolean;
}

function keyOf(thread: string, label: string): string {
  return `${thread}\n${label}`;
}

/** A label as a path, so that "PUT photo" and "GET photo" are about one object. */
function pathOf(label: string): string {
  const name = label.replace(METHOD_IN_LABEL, '').replace(/^[\s/]+|\s+$/g, '');
  return `/${name.replace(/[%?#]/g, encodeURIComponent)}`;
}

class JmeterReader implements LineReader {
  readonly gridMs: number;
  readonly quotedBetween: string | undefined;
  readonly #layout: ReturnType<typeof tableLayout<Column>>;
  readonly #results: ResultsParser<Column>;
  /** The samples that are held back, in the order of their rows. */
  readonly #held: Sample[] = [];
  /** The same samples by thread and label. Threads of several machines have the same names. */
  readonly #namesakes = new Map<string, Sample[]>();
  readonly #hasUrls: boolean;
  readonly #assumed = { gets: 0, puts: 0 };
  #leftOut = 0;
  #isAggregated = false;

  constructor(first: readonly string[], unit: TimeUnit | undefined) {
    const order = first.some(isHeader) ? [] : (Object.keys(DEFAULT_TITLES) as Column[]);
    this.#layout = tableLayout<Column>(first, TITLES, order);
    this.#results = new ResultsParser<Column>(this.#layout, first, unit);
    this.#hasUrls = this.#layout.title('url') !== undefined;
    this.gridMs = this.#results.gridMs;
    this.quotedBetween = this.#layout.separator;
  }

  take(line: string, request: LoggedRequest): boolean {
    const row = this.#layout.read(line);
    if (row === undefined) return false;
    const sample = this.#sampleOf(row);
    if (sample === undefined) this.#leftOut++;
    else this.#hold(sample);
    return this.#held.length > MAX_HELD_SAMPLES && this.#release(request);
  }

  last(request: LoggedRequest): boolean {
    while (this.#held.length > 0) if (this.#release(request)) return true;
    return false;
  }

  isMessage(): boolean {
    return false;
  }

  notices(): readonly Notice[] {
    const { gets, puts } = this.#assumed;
    return [
      ...noticeIf(!this.#hasUrls, 'labels-as-keys', {}),
      ...noticeIf(gets + puts > 0, 'methods-assumed', { gets, puts, bytes: MAX_HEADER_BYTES }),
      ...noticeIf(this.#leftOut > 0, 'lines-without-request', { count: this.#leftOut }),
    ];
  }

  unread(): readonly string[] {
    const titles = this.#layout.ignored.filter((title) => !IRRELEVANT_TITLE.test(title));
    return this.#isAggregated ? [...titles, ...TITLES.samples] : titles;
  }

  /** Undefined for a transaction, which sums up other rows, and for a sampler that sends no HTTP request. */
  #sampleOf(row: CellLookup<Column>): Sample | undefined {
    const results = this.#results;
    const request = new LoggedRequest();
    request.timeMs = results.timeMs(row);
    const label = row('label');
    if (TRANSACTION.test(row('message')) || (this.#hasUrls && NULL_MARKER.test(row('url')))) return undefined;
    if (this.#hasUrls) results.take(row, 'url', request);
    else request.target = pathOf(label);
    // JMeter writes the exception in place of the status if no answer came.
    if (row('status').startsWith('Non HTTP')) request.status = 0;
    else if (row('status') !== '') results.take(row, 'status', request);
    request.client = row('thread');
    request.tookMs = results.number(row, 'elapsed');
    request.sentBytes = results.number(row, 'bytes');
    request.receivedBytes = results.number(row, 'sentBytes');
    this.#isAggregated ||= results.number(row, 'samples') > 1;
    const [, whole, part] = PART.exec(label) ?? [];
    const parent = whole === undefined ? undefined : this.#parentOf(request, whole, part === '0');
    if (parent?.hasParts === false) {
      parent.hasParts = true;
      this.#leftOut++;
    }
    const isFollowUp = parent !== undefined && (parent.isFollowUp || part !== '0');
    const named = isFollowUp ? 'GET' : row('method').toUpperCase() || METHOD_IN_LABEL.exec(label)?.[0];
    const isUpload = request.receivedBytes > MAX_HEADER_BYTES || request.status === CREATED;
    request.method = named ?? (isUpload ? 'PUT' : 'GET');
    return { label, request, isMethodAssumed: named === undefined, isFollowUp, hasParts: false };
  }

  /** The sample of this label during which a part ran. A time stamp may be the start or the end. */
  #parentOf(part: LoggedRequest, label: string, isFirst: boolean): Sample | undefined {
    const spans = ({ timeMs, tookMs }: LoggedRequest) =>
      tookMs < 0 || Math.abs(part.timeMs - timeMs) <= tookMs + this.gridMs;
    return this.#namesakes
      .get(keyOf(part.client, label))
      ?.findLast(({ hasParts, request }) => (isFirst ? !hasParts && spans(request) : hasParts));
  }

  #hold(sample: Sample): void {
    const key = keyOf(sample.request.client, sample.label);
    const namesakes = this.#namesakes.get(key) ?? [];
    namesakes.push(sample);
    this.#namesakes.set(key, namesakes);
    this.#held.push(sample);
  }

  /** Gives up the oldest sample, and says whether it is a request. */
  #release(request: LoggedRequest): boolean {
    const sample = this.#held.shift();
    if (sample === undefined) return false;
    const key = keyOf(sample.request.client, sample.label);
    const namesakes = this.#namesakes.get(key);
    namesakes?.shift();
    if (namesakes?.length === 0) this.#namesakes.delete(key);
    if (sample.hasParts) return false;
    Object.assign(request, sample.request);
    if (sample.isMethodAssumed) this.#assumed[request.method === 'GET' ? 'gets' : 'puts']++;
    return true;
  }
}
