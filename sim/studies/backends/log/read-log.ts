import { counted, formatSome } from '../../../../reports/compare/format.ts';
import { groupBy } from '../../../collections.ts';
import { UserError } from '../../../experiment/user-error.ts';
import { msFromStart, zoneOf } from '../../../traffic/log-clock.ts';
import { type ScanOptions, scanTrace } from '../../../traffic/trace/scan-trace.ts';
import { surveyTrace } from '../../../traffic/trace/survey-trace.ts';
import type { TraceOptions } from '../../compare/options.ts';
import { passageReader } from './passage.ts';
import { poolsOf } from './pools.ts';
import type { Passage, ProxiedRequest, ProxyName } from './proxied-request.ts';

/** The requests that a proxy passed to one pool of backends. */
export interface ProxyLog {
  readonly proxy: ProxyName;
  /** In order of arrival. */
  readonly requests: readonly ProxiedRequest[];
  /** The first arrival on the log's own clock, in ms since 1970. */
  readonly clockMs: number;
  readonly hasWholeSeconds: boolean;
  readonly notes: readonly string[];
}

export interface LogOptions extends TraceOptions {
  /** The name of a pool, or of one of its backends; by default the busiest that has several backends. */
  readonly pool?: string;
}

/** Every trial replays them all. */
const MAX_REQUESTS = 500_000;
/** A WebSocket is logged as one request that lasts as long as its connection. */
const SWITCHING_PROTOCOLS = 101;
/** Statuses for a client that left before its answer: of nginx, of ALB, and of Envoy and HAProxy, which log none. */
const CLIENT_LEFT = new Set([499, 460, 0, -1]);

const HOW_TO_LOG = `accepted: a log of nginx, HAProxy (option httplog), Envoy or ALB. For nginx, add:
  log_format upstreams '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent '
    '"$http_referer" "$http_user_agent" rt=$request_time ua="$upstream_addr" us="$upstream_status" '
    'ut="$upstream_response_time" pool=$proxy_host msec=$msec';
  access_log /var/log/nginx/access.log upstreams;`;

type Line = Passage & Pick<ProxiedRequest, 'target' | 'host'> & { readonly status: number };

/** @throws UserError or TrafficError if the log is unreadable, too long, or names no backends */
export async function readProxyLog(root: string, path: string, options: LogOptions = {}): Promise<ProxyLog> {
  const { lines, notes } = await proxiedLines(path, { ...options, root });
  const [first] = lines;
  if (first === undefined)
    throw new UserError(`${path}: no request has the address of its backend and the time that it took; ${HOW_TO_LOG}`);
  const hasWholeSeconds = lines.every(({ stampMs }) => stampMs % 1_000 === 0);
  const pool = chosenPool(hasWholeSeconds ? spreadOverSeconds(lines) : lines, options.pool);
  const requests = pool.lines.map(({ stampMs, ageMs, proxy, status, ...line }) => ({ ...line, atMs: stampMs - ageMs }));
  requests.sort((a, b) => a.atMs - b.atMs);
  const startMs = requests[0]?.atMs ?? 0;
  for (const request of requests) request.atMs -= startMs;
  const clockMs = startMs + (await zoneOf({ path, root }));
  return {
    proxy: first.proxy,
    requests,
    clockMs,
    hasWholeSeconds,
    notes: [...notesOnLeavers(pool.lines), ...pool.notes, ...notes],
  };
}

function notesOnLeavers(lines: readonly Line[]): readonly string[] {
  const { length } = lines.filter(({ status }) => CLIENT_LEFT.has(status));
  if (length === 0) return [];
  return [
    `Clients gave up on ${counted(length, 'request')}. Each counts as answered then, so latencies may be too low`,
  ];
}

async function proxiedLines(path: string, options: TraceOptions & ScanOptions) {
  const { fromMs, untilMs } = await partOf(path, options);
  const passageOf = passageReader();
  const lines: Line[] = [];
  let others = 0;
  const onRequest: ScanOptions['onRequest'] = (format) => (request, line, named) => {
    const { timeMs, target, host, status, method } = request;
    // Envoy logs a plain TCP connection with a dash for its method.
    const isConnection = status === SWITCHING_PROTOCOLS || method === '-';
    const passage = isConnection ? undefined : passageOf(format.name, request, line, named);
    // A line is written when its request ends. Cut by that time, a part would lose its slowest requests.
    const atMs = passage === undefined ? timeMs : arrivalOf(passage);
    if (atMs < fromMs || atMs >= untilMs) return;
    if (passage === undefined || passage.attempts.length === 0) others++;
    else if (lines.push({ ...passage, target, host, status }) > MAX_REQUESTS)
      throw new UserError(`${path}: found over ${MAX_REQUESTS} requests; accepted: a part, such as ${tenthOf(lines)}`);
  };
  const { origin } = await scanTrace(path, { ...options, onRequest }, () => {});
  if (lines.length + others === 0 && (options.from ?? options.until) !== undefined)
    throw new UserError(`${path}: found no request between --from and --until; accepted: a part with requests`);
  const notes = [
    ...(others === 0 ? [] : [`WebSockets and requests that reached no backend are left out: ${others}`]),
    ...(origin.badLines === 0 ? [] : [`Malformed lines are left out: ${origin.badLines}`]),
  ];
  return { lines, notes };
}

function arrivalOf({ stampMs, ageMs }: Passage): number {
  return stampMs - ageMs;
}

/** The flags that choose a tenth of these lines, from their middle. */
function tenthOf(lines: readonly Line[]): string {
  const seconds = Float64Array.from(lines, (line) => Math.floor(arrivalOf(line) / 1_000)).sort();
  const at = (share: number) => seconds[Math.floor(share * seconds.length)] ?? 0;
  const written = (second: number) => new Date(second * 1_000).toISOString().replace('.000', '');
  return `--from ${written(at(0.45))} --until ${written(at(0.55) + 1)}`;
}

async function partOf(path: string, { from, until, ...options }: TraceOptions & ScanOptions) {
  if (from === undefined && until === undefined) return { fromMs: -Infinity, untilMs: Infinity };
  const recording = { path, root: options.root, ...(await surveyTrace(path, options)) };
  const fromMs = await msFromStart('--from', from ?? 0, recording);
  const untilMs = await msFromStart('--until', until ?? Infinity, recording);
  return {
    fromMs: fromMs === 0 ? -Infinity : recording.startMs + fromMs,
    untilMs: untilMs === recording.durationMs ? Infinity : recording.startMs + untilMs,
  };
}

/** The lines of one second are in the order in which their requests ended. */
function spreadOverSeconds(lines: readonly Line[]): readonly Line[] {
  return [...groupBy(lines, ({ stampMs }) => stampMs)].flatMap(([secondMs, all]) =>
    all.map((line, i) => ({ ...line, stampMs: secondMs + (1_000 * (i + 0.5)) / all.length })),
  );
}

function chosenPool(all: readonly Line[], wanted: string | undefined) {
  const pools = poolsOf(all);
  const names = pools.map(([name]) => name);
  const isOnWanted = ({ attempts }: Line) => attempts.some(({ backend }) => backend === wanted);
  const isBalanced = (lines: readonly Line[]) => new Set(lines.map(({ attempts }) => attempts[0]?.backend)).size > 1;
  const found =
    wanted === undefined
      ? (pools.find(([, lines]) => isBalanced(lines)) ?? pools[0])
      : pools.find(([name, lines]) => name === wanted || lines.some(isOnWanted));
  if (found === undefined)
    throw new UserError(`--pool: found '${wanted}'; accepted: a pool or a backend of the log: ${formatSome(names)}`);
  const [name, lines] = found;
  const others = formatSome(
    names.filter((other) => other !== name),
    3,
  );
  return { lines, notes: pools.length === 1 ? [] : [`This is the pool of ${name}; --pool chooses among ${others}`] };
}
