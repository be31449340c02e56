import { mapValues } from '../../../base/collections.ts';
import { msPer } from '../../../base/units.ts';
import type { TimeUnit } from '../../../input/moments.ts';
import { BadField } from '../format.ts';
import { accessLog, type LineReader } from '../shared/access-log.ts';
import { fieldNamed } from '../shared/fields.ts';
import { AT_THE_CLIENT, type CellLookup, jsonLayout, ResultsParser, tableLayout } from './results.ts';

/** `vegeta encode`, as JSON or as CSV, which has no header: lib/results.go of https://github.com/tsenart/vegeta. */
export const vegeta = accessLog({
  name: 'vegeta',
  title: 'results of Vegeta, as JSON or CSV',
  gridMs: 0,
  durations: AT_THE_CLIENT,
  matches: (line) => CSV_LINE.test(line) || NAMES.every((name) => name.test(line)),
  reader: vegetaReader,
});

/** The names of its fields, in JSON or in a header that somebody has added. */
const NAMES = [/\b(?:seq|attack)\b/i, /\bcode\b/i, /\blatency\b/i, /\bbytes.?in\b/i, /\bbytes.?out\b/i];
/** The time in ns, the status, and three more numbers. */
const CSV_LINE = /^"?\d{19}"?([,;\t]) ?"?\d{1,3}(?:"?\1 ?"?\d+){3}"?\1.*\1.*\1.*\1/;

const PATHS = {
  time: 'timestamp',
  status: 'code',
  latency: 'latency',
  bytesOut: 'bytes_out',
  bytesIn: 'bytes_in',
  error: 'error',
  body: 'body',
  attack: 'attack',
  seq: 'seq',
  method: 'method',
  url: 'url',
  headers: 'headers',
  length: 'headers.Content-Length.0',
  range: 'headers.Content-Range.0',
};
type Column = keyof typeof PATHS;
const COLUMNS = Object.keys(PATHS) as Column[];
const CSV_ORDER = COLUMNS.slice(0, COLUMNS.indexOf('headers') + 1);
const TITLES = mapValues(PATHS, (path) => [path]);
const CONTENT_RANGE = fieldNamed('contentRange');

function vegetaReader(first: readonly string[], unit: TimeUnit | undefined): LineReader {
  const isJson = first.some((line) => line.startsWith('{'));
  const layout = isJson ? jsonLayout(PATHS) : tableLayout(first, TITLES, CSV_ORDER);
  const results = new ResultsParser<Column>(layout, first, unit);
  return {
    quotedBetween: layout.separator,
    isMessage: (line) => isJson && !line.includes('"'),
    take(line, request) {
      const row = layout.read(line);
      if (row === undefined) return false;
      request.timeMs = results.timeMs(row);
      if (row('url') === '') {
        // Vegeta also writes a result if it could not read its next target.
        if (row('status') === '0') return false;
        throw new BadField('url', undefined, 'results of a Vegeta that records the URL of each request');
      }
      for (const column of ['method', 'url', 'status'] as const) results.take(row, column, request);
      request.tookMs = results.number(row, 'latency') * msPer('ns');
      request.receivedBytes = results.number(row, 'bytesOut');
      const { length, range } = isJson ? { length: row('length'), range: row('range') } : encodedHeaders(row);
      // `-max-body` cuts the body before its bytes are counted, so the header is more reliable, and 0 says nothing.
      request.sentBytes = /^\d+$/.test(length) ? Number(length) : results.number(row, 'bytesIn') || -1;
      return CONTENT_RANGE.take(request, range, 0, range.length);
    },
  };
}

/** In CSV, the answer's headers are lines in base64. */
function encodedHeaders(row: CellLookup<'headers'>) {
  const lines = Buffer.from(row('headers'), 'base64').toString('latin1');
  return {
    length: /^Content-Length: (\d+)/im.exec(lines)?.[1] ?? '',
    range: /^Content-Range: (.*)/im.exec(lines)?.[1] ?? '',
  };
}
