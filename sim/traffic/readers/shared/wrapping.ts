import { InputError } from '../../../input/input-error.ts';
import type { LineParser, TraceFormat } from '../format.ts';
import { isObject, tryJson } from './json-line.ts';
import { isMessage } from './messages.ts';

/** Removes what a log collector added to a program's line; undefined if it added nothing. */
type Unwrap = (line: string) => string | undefined;

/** Prefixes of log collectors. */
const PREFIXES: readonly RegExp[] = [
  // Syslog, as files have it: `Mar 14 09:26:53 edge-1 nginx[7]: `, or with an ISO time.
  /^(?:<\d+>)?(?:[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d|\d{4}-\d\d-\d\dT\S+) \S+ [^\s:]+: */,
  // RFC 5424: `<134>1 2026-03-14T09:26:53Z edge-1 nginx 7 - - `
  /^<\d+>1 \S+ \S+ \S+ \S+ \S+ (?:-|\[.*?\](?= )) (?:\ufeff)?/,
  // Kubernetes' nodes: `2026-03-14T09:26:53.123456789Z stdout F `; `docker logs --timestamps`
  /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d) (?:std(?:out|err) [FP] )?/,
  // `docker compose logs` and `kubectl logs --prefix`
  /^(?:[\w.-]+ +\| |\[pod\/\S+\] )/,
];

/** Fields with the program's line, if the collector writes JSON: Docker's json-file, journald, log shippers. */
const LINE_FIELDS = ['log', 'MESSAGE', 'message', 'textPayload'];

/** Caddy's `format console`: time, level, logger and message, then the other fields as JSON. Its time is in UTC. */
const CADDY_CONSOLE = /^([^\t]+)\t[^\t]+\t(http\.log\.access[^\t]*)\t[^\t]+\t\{(.*)$/;

function caddyConsoleAsJson(line: string): string | undefined {
  const [, time = '', logger, fields] = CADDY_CONSOLE.exec(line) ?? [];
  const ts = Number(time) || time;
  return fields === undefined ? undefined : `${JSON.stringify({ ts, logger }).slice(0, -1)},${fields}`;
}

const UNWRAPS: readonly Unwrap[] = [
  ...PREFIXES.map(
    (prefix): Unwrap =>
      (line) => {
        const found = prefix.exec(line);
        return found === null ? undefined : line.slice(found[0].length);
      },
  ),
  caddyConsoleAsJson,
  ...LINE_FIELDS.map(
    (member): Unwrap =>
      (line) => {
        if (!line.startsWith('{') || !line.includes(`"${member}"`)) return undefined;
        const object = tryJson(line);
        const text = isObject(object) ? object[member] : undefined;
        return typeof text === 'string' ? text.trimEnd() : undefined;
      },
  ),
];

/** The format of lines to which a log collector has added something. */
export function wrappedFormat(
  lines: readonly string[],
  formatOf: (lines: readonly string[]) => TraceFormat | undefined,
): TraceFormat | undefined {
  for (const unwrap of UNWRAPS) {
    const unwrapped = lines.flatMap((line) => unwrap(line) ?? []);
    const format = unwrapped.length > lines.length / 2 ? formatOf(unwrapped) : undefined;
    if (format !== undefined)
      return { ...format, parser: (onRequest) => unwrappingParser(format.parser(onRequest), unwrap) };
  }
  return undefined;
}

function unwrappingParser(parser: LineParser, unwrap: Unwrap): LineParser {
  return {
    parse(line) {
      const inner = unwrap(line) ?? line;
      try {
        return parser.parse(inner);
      } catch (error) {
        // Collectors also forward the server's other messages.
        if (error instanceof InputError && isMessage(inner)) return [];
        throw error;
      }
    },
    rest: () => parser.rest?.() ?? [],
    meanSizes: () => parser.meanSizes?.(),
    notices: () => parser.notices?.() ?? [],
  };
}
