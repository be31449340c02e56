import { daysSinceEpoch } from '../../input/calendar.ts';
import type { RecordedOperation } from '../request.ts';
import type { TraceFormat, TraceRecord } from './format.ts';
import { badValue, jsonLine } from './shared/json-line.ts';

const methods: ReadonlyMap<unknown, RecordedOperation> = new Map([
  ['GET', 'get'],
  ['HEAD', 'head'],
  ['PUT', 'put'],
  ['DELETE', 'delete'],
]);
const object = /\/(?:blobs|manifests)\/[^/]+$/;
/** Target of a pushed layer: it arrives in pieces, and a PUT completes it. */
const upload = /\/blobs\/uploads\/[^/]+$/;
const time = /^(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d(?:\.\d+)?)Z$/;

/**
 * IBM's Docker registry (Anwar et al., FAST'18): a JSON array of requests.
 *
 * Layers and manifests are the objects, their paths the keys. The pieces of an upload are skipped: the layer is one
 * put, at its end. `written` is the size of both, as in the authors' own replay. 404 means that there is no such
 * object.
 */
export const dockerRegistry: TraceFormat = {
  name: 'docker-registry',
  title: "IBM's Docker registry",
  gridMs: 0,
  hasEpoch: true,
  unknownSizeBytes: 1024 * 1024,
  matches: (line) => line.includes('"http.request.uri"'),
  parser: () => ({ parse: (line) => recordsOf(jsonLine(line)) }),
};

function recordsOf(fields: Readonly<Record<string, unknown>>): readonly TraceRecord[] {
  const uri = fields['http.request.uri'];
  if (typeof uri !== 'string') throw badValue('http.request.uri', uri, 'a path');
  const op = methods.get(fields['http.request.method']);
  const status = fields['http.response.status'];
  const sizeBytes = fields['http.response.written'];
  const timeMs = timeOf(fields['timestamp']);
  if (op === undefined || !(object.test(uri) || (op === 'put' && upload.test(uri)))) return [];
  if ((op === 'put' || op === 'delete') && Number(status) >= 400) return [];
  const hasSize =
    typeof sizeBytes === 'number' && ((op === 'get' && status === 200) || (op === 'put' && sizeBytes > 0));
  const seconds = fields['http.request.duration'];
  return [
    {
      timeMs,
      op,
      key: uri,
      ...(hasSize ? { sizeBytes } : {}),
      ...(status === 206 && typeof sizeBytes === 'number' ? { rangeBytes: sizeBytes, leastBytes: sizeBytes } : {}),
      ...(typeof seconds === 'number' ? { tookMs: seconds * 1000 } : {}),
      missing: status === 404,
    },
  ];
}

function timeOf(stamp: unknown): number {
  const [, year, month, day, hour, minute, second] = time.exec(String(stamp)) ?? [];
  if (year === undefined) throw badValue('timestamp', stamp, 'a time such as 2017-06-20T00:00:02.814Z');
  const days = daysSinceEpoch(Number(year), Number(month), Number(day));
  return ((days * 24 + Number(hour)) * 60 + Number(minute)) * 60_000 + Math.round(Number(second) * 1000);
}
