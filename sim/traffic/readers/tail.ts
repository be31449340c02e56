import { type Field, fieldsOf } from './fields.ts';

/** Fields that a server is configured to append to its lines. */
export interface Tail {
  readonly fields: readonly (Field | undefined)[];
  /** Assumptions about them. */
  readonly notes: readonly string[];
}

/** Forms by which a field is recognised: nginx's `0.012`, Traefik's `12ms`, `rt=0.012`; the addresses that a request came through; a number. */
const LOOKS: readonly (readonly [field: string, look: RegExp])[] = [
  // nginx's $msec looks like a duration.
  ['-', /^\d{10}\.\d{3}$/],
  [
    'longest',
    /^(?:(?:rt|request_time|response_time|duration|latency|elapsed|took)=)?"?\d+(?:\.\d{3}|(?:\.\d+)?[mµun]?s)"?$/,
  ],
  ['forwarded', /^(?:\d+\.\d+\.\d+\.\d+|[\da-f]*:[\da-f]*:[\da-f:.]*)(?:,|$)/i],
  ['count', /^\d+$/],
];
const REMEDY = "--format with the server's own log format identifies it";
/** Squid's `TCP_HIT:HIER_NONE`. */
const CACHE_RESULT = /^(?:TCP|UDP|NONE)\w*:/;

/**
 * Recognises the fields at the end of lines by their form.
 *
 * @param rows of some lines, the bytes that were sent and what follows them: referrer and agent, as a rule, and further fields
 */
export function tailOf(rows: readonly (readonly string[])[]): Tail {
  const [sent = [], ...columns] = (rows[0] ?? []).map((_, at) => rows.map((row) => row[at] ?? ''));
  const names = columns.map((texts) => {
    const present = texts.filter((text) => text !== '-');
    return (present.length > 0 && LOOKS.find(([, look]) => present.every((text) => look.test(text)))?.[0]) || '-';
  });
  const notes: string[] = [];
  const [first = -1, second = -1, third = -1] = names.flatMap((name, at) => (name === 'count' ? [at] : []));
  if (names.includes('longest')) {
    // ingress-nginx writes the length of the request before its duration, and much after it.
    if (names[first + 1] === 'longest' && names.length > 8) names[first] = 'received';
  } else if (
    second >= 0 &&
    third < 0 &&
    columns[second]?.every((text, row) => Number(text) >= Number(sent[row]) || sent[row] === '-')
  ) {
    // Apache's combinedio: all bytes of the request and of the answer, %I %O.
    names[first] = 'received';
  } else if (first >= 0 && second < 0 && !columns[first]?.includes('0')) {
    names[first] = 'microseconds';
    notes.push(`the number at the end of a line is assumed to be its duration in µs, as %D; ${REMEDY}`);
  }
  const unread = columns.filter(
    (texts, at) =>
      at > 1 &&
      (names[at] === '-' || names[at] === 'count') &&
      !texts.every((text) => text === '-' || CACHE_RESULT.test(text)),
  );
  if (unread.length > 0 && !names.includes('longest') && !names.includes('received'))
    notes.push(
      `more fields at the end of a line are not read, such as ${JSON.stringify(unread[0]?.find((text) => text !== '-'))}; ${REMEDY}`,
    );
  return { fields: fieldsOf(names.map((name) => (name === 'count' ? '-' : name)).join(' ')), notes };
}
