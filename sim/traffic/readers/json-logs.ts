import type { Notice } from '../../notices/notice.ts';
import { caddyTimes } from './caddy-times.ts';
import { BadField, type TraceFormat, unlessMalformed } from './format.ts';
import { accessLog, type LineReader } from './shared/access-log.ts';
import { type Field, fieldNamed } from './shared/fields.ts';
import { isObject, jsonLine, valueAt } from './shared/json-line.ts';
import { isMessage } from './shared/messages.ts';
import { UnreadFields } from './shared/unread-fields.ts';

/** A log whose lines are JSON objects. */
interface JsonLog {
  readonly name: string;
  readonly title: string;
  /** Text that occurs in this log's lines and in no other format's. */
  readonly mark: string;
  /**
   * Maps the field names of `fields.ts` to paths in the JSON object. Several paths cover different versions of the
   * server.
   */
  readonly fields: Readonly<Record<string, string>>;
  /** Usual fields that are redundant or do not affect a replay. Any other unread field is reported to the user. */
  readonly irrelevant: readonly string[];
  /** For fields whose form depends on the server's settings: chooses them by their values in the first lines. */
  readonly formsOf?: (valuesOf: (field: string) => readonly unknown[]) => {
    readonly fields: Readonly<Record<string, Field>>;
    readonly gridMs: number;
    readonly notices: readonly Notice[];
  };
  /** Returns the objects that a line lists, as a delete of many keys does. */
  readonly objects?: (line: Readonly<Record<string, unknown>>) => readonly string[] | undefined;
}

const LOGS: readonly JsonLog[] = [
  {
    // live/serve/monitoring/access-log.ts
    name: 'evenkeel',
    title: 'evenkeel serve',
    mark: '"server":"evenkeel"',
    fields: {
      isoTime: 'time',
      client: 'client',
      call: 'operation',
      bucket: 'bucket',
      object: 'key',
      query: 'query',
      status: 'status',
      size: 'objectBytes',
      received: 'receivedBytes',
      sent: 'sentBytes',
      milliseconds: 'durationMs',
    },
    irrelevant: ['server error'],
  },
  {
    // docs/logging/README.md of MinIO
    name: 'minio-audit',
    title: 'MinIO audit log',
    mark: '"deploymentid"',
    fields: {
      isoTime: 'time',
      client: 'remotehost',
      call: 'api.name',
      bucket: 'api.bucket',
      object: 'api.object',
      query: 'requestQuery',
      status: 'api.statusCode',
      received: 'api.rx requestHeader.Content-Length',
      sent: 'api.tx responseHeader.Content-Length',
      range: 'requestHeader.Range',
      contentRange: 'responseHeader.Content-Range',
      agent: 'userAgent',
      longest: 'api.timeToResponse',
    },
    irrelevant: [
      'deploymentid event trigger type error tags parentUser requestClaims requestPath requestHost requestNode',
      'api.status api.objects api.txHeaders api.timeToResponseInNS api.timeToFirstByteInNS',
    ],
    objects: (line) => {
      const objects = valueAt(line, [['api', 'objects']]);
      return Array.isArray(objects) ? objects.filter(isObject).map((each) => String(each['objectName'])) : undefined;
    },
  },
  {
    // cmd/admin-trace.go of mc
    name: 'minio-trace',
    title: 'MinIO trace (mc admin trace --json)',
    mark: '"callStats"',
    fields: {
      isoTime: 'time',
      client: 'client request.client',
      call: 'api',
      place: 'path request.path',
      query: 'query request.rawQuery',
      status: 'statusCode response.statusCode',
      received: 'callStats.rx',
      sent: 'callStats.tx',
      range: 'request.headers.Range',
      contentRange: 'response.headers.Content-Range',
      nanoseconds: 'callStats.duration',
    },
    irrelevant: [
      'status statusMsg error type host duration size callStats.ttfb',
      'request.time request.method request.body response.time response.body',
    ],
  },
  {
    // https://doc.traefik.io/traefik/observability/access-logs/
    name: 'traefik',
    title: 'Traefik, JSON',
    mark: '"DownstreamStatus"',
    fields: {
      isoTime: 'StartUTC StartLocal time',
      client: 'ClientHost',
      forwarded: 'request_X-Forwarded-For',
      method: 'RequestMethod',
      url: 'RequestPath',
      host: 'RequestHost',
      status: 'DownstreamStatus',
      received: 'RequestContentSize',
      sent: 'DownstreamContentSize',
      range: 'request_Range',
      contentRange: 'downstream_Content-Range',
      cache: 'downstream_Cache-Status downstream_X-Cache-Status downstream_X-Cache',
      agent: 'request_User-Agent',
      pool: 'ServiceName BackendName',
      nanoseconds: 'Duration',
    },
    irrelevant: [
      'ClientAddr ClientUsername RequestAddr RequestPort RequestScheme RequestLine RequestCount entryPointName',
      'RouterName FrontendName ServiceAddr ServiceURL BackendAddr BackendURL RetryAttempts Overhead',
      'OriginContentSize OriginDuration OriginStatus OriginStatusLine DownstreamStatusLine',
    ],
  },
  {
    // https://caddyserver.com/docs/logging
    name: 'caddy',
    title: 'Caddy',
    mark: '"http.log.access',
    fields: {
      time: 'ts timestamp',
      client: 'request.client_ip request.remote_ip request.remote_addr',
      forwarded: 'request.headers.X-Forwarded-For.0',
      method: 'request.method',
      url: 'request.uri',
      host: 'request.host',
      status: 'status',
      received: 'bytes_read',
      sent: 'size',
      range: 'request.headers.Range.0',
      contentRange: 'resp_headers.Content-Range.0',
      cache: 'resp_headers.Cache-Status.0 resp_headers.X-Cache.0',
      agent: 'request.headers.User-Agent.0',
      duration: 'duration',
    },
    formsOf: caddyTimes,
    irrelevant: ['user_id common_log retries'],
  },
];

export const jsonLogs: readonly TraceFormat[] = LOGS.map((log) =>
  accessLog({ name: log.name, title: log.title, gridMs: 0, reader: (first) => jsonReader(log, first) }),
);

function jsonReader(
  { mark, fields: paths, irrelevant, objects, formsOf }: JsonLog,
  first: readonly string[],
): LineReader {
  const fitted = formsOf?.((name) =>
    first
      .filter((line) => line.includes(mark))
      .map((line) => unlessMalformed(() => valueAt(jsonLine(line), placesOf(paths[name] ?? '')))),
  );
  const fields = Object.entries(paths).map(([name, places]) => ({
    field: fitted?.fields[name] ?? fieldNamed(name),
    places: placesOf(places),
  }));
  const unread = new UnreadFields([...Object.values(paths), ...irrelevant].join(' ').split(' '));
  return {
    ...(fitted && { gridMs: fitted.gridMs, notices: () => fitted.notices }),
    unread: () => unread.paths,
    isMessage: (line) => !line.includes(mark) && isMessage(line),
    take(line, request) {
      // A server writes other messages into the same log.
      if (!line.includes(mark) && line.endsWith('}')) return false;
      const object = jsonLine(line);
      for (const { field, places } of fields) {
        const value = valueAt(object, places);
        if (value === undefined) {
          if (request.timeMs < 0) throw new BadField(field.name, undefined, field.accepted);
          continue;
        }
        const text = typeof value === 'string' ? value : textOf(value);
        if (!field.take(request, text, 0, text.length)) throw new BadField(field.name, text, field.accepted);
      }
      unread.add(object);
      request.objects = objects?.(object);
      return true;
    },
  };
}

/** Parses alternative paths: `a.b c` means field b of a, or else field c. */
function placesOf(text: string): readonly (readonly string[])[] {
  return text.split(' ').map((place) => place.split('.'));
}

/** Converts a JSON value to text. An object of parameters becomes a query string. */
function textOf(value: unknown): string {
  if (!isObject(value)) return String(value);
  return Object.entries(value)
    .map(([name, each]) => `${name}=${encodeURIComponent(String(each))}`)
    .join('&');
}
