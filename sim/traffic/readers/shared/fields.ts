import { msPer } from '../../../base/units.ts';
import type { LoggedRequest } from '../logged-request.ts';
import { LogClock, timeOfDay } from './clock.ts';
import { checkerNamed } from './probes.ts';
import { decoded } from './url.ts';

/** A field of a log: parses a part of a line into the request, and returns false if that is malformed. */
export interface Field {
  readonly name: string;
  readonly accepted: string;
  readonly take: (request: LoggedRequest, text: string, from: number, to: number) => boolean;
}

const clock = new LogClock();
const BYTES = "a whole number or '-'";

/** Marks a duration as unknown. Unlike the initial -1, it stays negative when further times are added. */
const UNKNOWN_MS = Number.NEGATIVE_INFINITY;

const WITH_UNIT = /^(?:[a-z_]+=)?"?([\d.]+)([mµun]?s)?"?$/;
const PORT = /(?<=^[\d.]+|\]):\d+$/;
const HIT = /hit(?![a-z])|^(?:true|yes|1|stale|updating|revalidated)$/i;

/** The fields of all log formats. A format lists its fields by these names, in their order. */
const FIELDS = {
  /** `14/Mar/2026:09:26:53 +0000` */
  time: field('time', '[01/Aug/1995:02:00:00 -0400]', takeCommonTime),
  /** `2026-03-14T09:26:53.123Z` */
  isoTime: field('time', '2026-03-14T09:26:53.123Z', takeIsoTime),
  /** Seconds since 1970, with a fraction. */
  epochTime: field('time', 'seconds since 1970, such as 1773480413.123', takeEpochTime),
  /** A time in the web servers' format or in ISO format. */
  writtenTime: field('time', '[01/Aug/1995:02:00:00 -0400] or [2026-03-14T09:26:53.123Z]', takeWrittenTime),
  /** `2026-03-14` and `09:26:53`, each in a field of its own. */
  day: field('date', '2026-03-14', (request, text, from) => {
    request.timeMs = Math.max(request.timeMs, 0) + clock.day(text, from);
    return !Number.isNaN(request.timeMs);
  }),
  hour: field('time', '09:26:53', (request, text, from, to) => {
    request.timeMs = Math.max(request.timeMs, 0) + timeOfDay(text, from, to);
    return !Number.isNaN(request.timeMs);
  }),
  /** The peer's address. It counts as the client unless a forwarding header names another. */
  client: field('client', 'a name or an address', (request, text, from, to) => {
    if (request.client === '' || request.client === '-') request.client = text.slice(from, to);
    return to > from;
  }),
  /** `198.51.100.7:41210` */
  clientPort: field('client', 'an address with its port', (request, text, from, to) => {
    const colon = text.lastIndexOf(':', to - 1);
    const end = colon > from ? colon : to;
    request.client ||= text[from] === '[' ? text.slice(from + 1, end - 1) : text.slice(from, end);
    return to > from;
  }),
  /** The chain of addresses in a forwarding header. The first address is the client's. */
  forwarded: field('client', 'addresses', (request, text, from, to) => {
    if (to - from < 2 || text.startsWith('unknown', from)) return true;
    const comma = text.indexOf(',', from);
    request.client = text.slice(from, comma < 0 || comma > to ? to : comma).replace(PORT, '');
    return true;
  }),
  /** The User-Agent header. */
  agent: field('agent', 'a text', (request, text, from, to) => {
    request.checker ||= checkerNamed(text.slice(from, to));
    return true;
  }),
  /** A quoted field that is not read. Its quotes tell the versions of a format apart. */
  quoted: field('text', 'a text in quotes', (_request, text, from) => text[from - 1] === '"'),
  /** `GET /a/b HTTP/1.1`; old clients omit the protocol, and some send garbage, which is not for an object. */
  request: field('request', '"METHOD URL PROTOCOL"', (request, text, from, to) => {
    // S3 writes a bare dash for each object of a request that names several.
    if (from > 0 && text[from - 1] !== '"') return to - from === 1 && text[from] === '-';
    const method = text.indexOf(' ', from);
    if (method < 0 || method >= to) return true;
    const last = text.lastIndexOf(' ', to - 1);
    request.method = text.slice(from, method);
    takeUrl(request, text, method + 1, last > method && text.startsWith('HTTP/', last + 1) ? last : to);
    return true;
  }),
  method: field('method', 'a method, such as GET', (request, text, from, to) => {
    request.method = text.slice(from, to);
    return to > from;
  }),
  url: field('URL', 'a URL', (request, text, from, to) => {
    takeUrl(request, text, from, to);
    return to > from;
  }),
  host: field('host', 'a name', (request, text, from, to) => {
    request.host = text.slice(from, to);
    return true;
  }),
  bucket: field('bucket', 'a name', (request, text, from, to) => {
    request.bucket = text.slice(from, to);
    return to > from;
  }),
  /**
   * A key as S3 logs it: percent-encoded twice, except in deletions of many keys at once (Yelp, "S3 server access logs
   * at scale", 2025).
   */
  s3Key: field('key', 'a name', (request, text, from, to) => {
    const key = text.slice(from, to);
    if (key !== '-') request.object = request.call.startsWith('BATCH.') ? decoded(key) : decoded(decoded(key));
    return to > from;
  }),
  object: field('object', 'a name', (request, text, from, to) => {
    request.object = text.slice(from, to);
    return true;
  }),
  /** `/bucket/object`, without percent-encoding. */
  place: field('path', '/bucket/object', (request, text, from, to) => {
    const slash = text.indexOf('/', from + 1);
    request.bucket = text.slice(from + 1, slash < 0 ? to : slash);
    request.object = slash < 0 ? '' : text.slice(slash + 1, to);
    return text[from] === '/';
  }),
  query: field('query', 'parameters', (request, text, from, to) => {
    if (to - from > 1) request.query = text.slice(text[from] === '?' ? from + 1 : from, to);
    return true;
  }),
  call: field('operation', 'a call, such as REST.GET.OBJECT', (request, text, from, to) => {
    request.call = text.slice(text.startsWith('s3.', from) ? from + 3 : from, to);
    return to > from;
  }),
  status: field('status', 'three digits', takeStatus),
  /** `TCP_HIT/200`, as Squid writes it. */
  resultStatus: field('status', 'such as TCP_HIT/200', (request, text, from, to) => {
    request.isCached = HIT.test(text.slice(from, to));
    request.isCut = text.startsWith('_ABORTED/', to - 12);
    return takeStatus(request, text, to - 3, to);
  }),
  /** Bytes of the answer. */
  sent: field('bytes', BYTES, (request, text, from, to) => {
    // With `option logasap`, HAProxy writes a plus sign and the bytes so far, which say nothing of the body.
    if (text[from] === '+') return parseInteger(text, from + 1, to) >= 0;
    request.sentBytes = Math.max(0, parseInteger(text, from, to));
    return request.sentBytes >= 0;
  }),
  /** Bytes of the request. */
  received: field('bytes received', BYTES, (request, text, from, to) => {
    request.receivedBytes = parseInteger(text, from, to);
    return !Number.isNaN(request.receivedBytes);
  }),
  /** Bytes of request and answer together. */
  transferred: field('bytes', BYTES, (request, text, from, to) => {
    request.sentBytes = parseInteger(text, from, to);
    request.receivedBytes = request.sentBytes || -1;
    return !Number.isNaN(request.sentBytes);
  }),
  /** Bytes of the object. */
  size: field('object size', BYTES, (request, text, from, to) => {
    request.objectBytes = parseInteger(text, from, to);
    return !Number.isNaN(request.objectBytes);
  }),
  /** The answer's Content-Length: bytes of the object, or of the range that was sent. */
  contentLength: field('content length', BYTES, (request, text, from, to) => {
    const bytes = parseInteger(text, from, to);
    if (bytes > 0 && request.status === 200) request.objectBytes = bytes;
    else if (bytes > 0 && request.status === 206) request.sentBytes = bytes;
    return !Number.isNaN(bytes);
  }),
  /** Start of the range that was sent. */
  firstByte: field('range start', BYTES, (request, text, from, to) => {
    request.firstByte = parseInteger(text, from, to);
    return !Number.isNaN(request.firstByte);
  }),
  /** The requested range: `bytes=1024-2047`. */
  range: field('range', 'such as bytes=1024-2047', (request, text, from, to) => {
    if (to - from > 1) request.firstByte = Number(/^(?:bytes=)?(\d+)-/.exec(text.slice(from, to))?.[1] ?? -1);
    return true;
  }),
  /** The range that was sent, and the object's size: `bytes 1024-2047/4096`. */
  contentRange: field('content range', 'such as bytes 1024-2047/4096', (request, text, from, to) => {
    const [, first, size] = /(\d+)-\d+\/(\d+)/.exec(text.slice(from, to)) ?? [];
    if (size !== undefined) [request.firstByte, request.objectBytes] = [Number(first), Number(size)];
    return true;
  }),
  cache: field('cache status', 'such as HIT or MISS', (request, text, from, to) => {
    request.isCached = HIT.test(text.slice(from, to));
    return true;
  }),
  /** HAProxy's `pool/server`. */
  server: field('server', 'pool/server', (request, text, from, to) => {
    request.isCached = text.endsWith('<CACHE>', to);
    request.isUnforwarded = !request.isCached && text[to - 1] === '>';
    if (!request.isUnforwarded) request.pool = text.slice(from, text.lastIndexOf('/', to));
    return true;
  }),
  /** The server to which a load balancer passed the request. */
  backend: field('backend', "an address or '-'", (request, text, from) => {
    request.isUnforwarded = text[from] === '-';
    return true;
  }),
  /** A pool's name, or the ARN of a target group, which holds the name between slashes. */
  pool: field('pool', "a name or '-'", (request, text, from, to) => {
    const name = text.slice(from, to);
    if (name !== '-') request.pool = name.split('/')[1] ?? name;
    return true;
  }),
  /**
   * `12ms`, `latency=0.011s` or `0.012`, which are seconds: a duration with its unit, and perhaps its name. If there
   * are several, the longest counts, since it includes the others.
   */
  longest: field('duration', 'such as 12ms', (request, text, from, to) => {
    const [, value, unit = 's'] = WITH_UNIT.exec(text.slice(from, to)) ?? [];
    if (value !== undefined) request.tookMs = Math.max(request.tookMs, Number(value) * msPer(unit));
    return true;
  }),
  seconds: durationField(1000),
  milliseconds: durationField(1),
  microseconds: durationField(1e-3),
  nanoseconds: durationField(1e-6),
  /** W3C's `time-taken` is seconds with a fraction; IIS writes whole ms. */
  timeTaken: field('duration', 'a number', (request, text, from, to) => {
    const value = text.slice(from, to);
    if (value !== '-') request.tookMs = Number(value) * (value.includes('.') ? 1000 : 1);
    return !Number.isNaN(request.tookMs);
  }),
  /**
   * HAProxy's `0/0/1/8/10`, in ms: the last number is the total. A plus sign means that the answer was still under way.
   */
  timers: field('timers', 'such as 0/0/1/8/10', (request, text, _from, to) => {
    const last = Number(text.slice(text.lastIndexOf('/', to - 1) + 1, to));
    request.tookMs = last;
    return !Number.isNaN(last);
  }),
  /** Envoy's response flags. DC means that the client disconnected. */
  flags: field('response flags', 'such as - or DC', (request, text, from, to) => {
    request.isCut = text.slice(from, to).includes('DC');
    return to > from;
  }),
  /** HAProxy's termination state: `----` where all went well. */
  termination: field('termination state', 'such as ----', (request, text, from, to) => {
    request.isCut = text[from] !== '-';
    return to > from;
  }),
} satisfies Record<string, Field>;

/** Looks up a blank-separated list of field names. A dash gives undefined. */
export function fieldsOf(names: string): readonly (Field | undefined)[] {
  return names.split(' ').map((name) => (name === '-' ? undefined : fieldNamed(name)));
}

export function fieldNamed(name: string): Field {
  const found = (FIELDS as Readonly<Record<string, Field>>)[name];
  if (found === undefined) throw new Error(`no field is called ${name}`);
  return found;
}

function field(name: string, accepted: string, take: Field['take']): Field {
  return { name, accepted, take };
}

/** Response time, or one of the times that add up to it. If one of them is negative, the sum is unknown. */
function durationField(unitMs: number): Field {
  return field('duration', 'a number', (request, text, from, to) => {
    const value = Number(text.slice(from, to));
    const sumMs = request.tookMs === UNKNOWN_MS ? UNKNOWN_MS : Math.max(request.tookMs, 0);
    request.tookMs = text[from] === '-' ? UNKNOWN_MS : sumMs + value * unitMs;
    return !Number.isNaN(request.tookMs);
  });
}

/** A path, or a whole URL, as proxies log it. */
function takeUrl(request: LoggedRequest, text: string, from: number, to: number): void {
  const site = text[from] === '/' ? -1 : text.indexOf('://', from) + 3;
  if (site < 3 || site > to) {
    request.target = text.slice(from, to);
    return;
  }
  const url = text.slice(site, to);
  const end = url.search(/[/?#]|$/);
  request.host = url.slice(0, end);
  request.target = url[end] === '/' ? url.slice(end) : `/${url.slice(end)}`;
}

function takeWrittenTime(request: LoggedRequest, text: string, from: number, to: number): boolean {
  return (text[from + 2] === '/' ? takeCommonTime : takeIsoTime)(request, text, from, to);
}

function takeCommonTime(request: LoggedRequest, text: string, from: number, to: number): boolean {
  request.timeMs = clock.common(text, from, to);
  return !Number.isNaN(request.timeMs);
}

function takeIsoTime(request: LoggedRequest, text: string, from: number, to: number): boolean {
  request.timeMs = clock.iso(text, from, to);
  return !Number.isNaN(request.timeMs);
}

function takeEpochTime(request: LoggedRequest, text: string, from: number, to: number): boolean {
  request.timeMs = Math.round(Number(text.slice(from, to)) * 1e6) / 1e3;
  return request.timeMs > 0;
}

function takeStatus(request: LoggedRequest, text: string, from: number, to: number): boolean {
  const status = parseInteger(text, from, to);
  request.status = status;
  // Proxies log 0 if the client left before the answer.
  return status <= 0 || (to - from === 3 && status >= 0);
}

/**
 * A whole number; -1 for a dash or a negative number, which servers write for an unknown value; NaN for anything else.
 */
function parseInteger(text: string, from: number, to: number): number {
  if (text[from] === '-') return to - from === 1 || parseInteger(text, from + 1, to) >= 0 ? -1 : Number.NaN;
  let value = from === to ? Number.NaN : 0;
  for (let at = from; at < to; at++) {
    const digit = text.charCodeAt(at) - 48;
    if (!(digit >= 0 && digit <= 9)) return Number.NaN;
    value = value * 10 + digit;
  }
  return value;
}
