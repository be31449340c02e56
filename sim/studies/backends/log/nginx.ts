import { sum } from 'simple-statistics';
import { columnsOf } from '../../../input/table.ts';
import type { NamedFields } from '../../../traffic/readers/format.ts';
import type { LoggedRequest } from '../../../traffic/readers/logged-request.ts';
import { attemptOf, hasValue, type ProxyEntry } from './proxied-request.ts';

/** The names that log formats commonly give to nginx's variables. */
const NAMES = {
  address: ['upstream_addr', 'upstream_address', 'uaddr', 'upstream', 'backend', 'ua'],
  status: ['upstream_status', 'ustatus', 'us'],
  time: ['upstream_response_time', 'upstream_time', 'urt', 'ut'],
  total: ['request_time', 'rt'],
  pool: ['proxy_upstream_name', 'proxy_host', 'pool'],
  canary: ['proxy_alternative_upstream_name'],
  sticky: ['sticky'],
};

const TAIL = /" \d{3} (?:\d+|-) (.*)$/;
/** Matches `name=value` or a bare value. An unquoted list continues after `, ` and ` : `. */
const FIELD = /(?:([a-z_]+)(?:=|: |:(?=["\d])))?(?:"([^"]*)"|\[([^\]]*)\](?!:)|((?:, (?![a-z_]+=)| : |\S)+))/gi;
const ADDRESS = /^(?:[\d.]+:\d+|\[[\da-f:.]+\]:\d+|unix:\S+)(?:$|, | : )/i;
const SECONDS = /^(?:(?:\d{1,6}\.\d{3}|-)(?:, | : |$))+$/;
const RETRIED_STATUSES = /^(?:(?:50[0234]|40[34]|429), )+[1-5]\d\d$/;
const MSEC = /^\d{10}\.\d{3}$/;
/** ingress-nginx writes `[pool] [canary's pool] address`. */
const INGRESS_POOL = / \[((?![\d.]+\])\w[\w.-]*)\] \[((?![\d.]+\])[\w.-]*)\] /;

/** The fields that follow status and bytes in a line of the Common Log Format. */
export function appendedFields(line: string): NamedFields {
  const tail = TAIL.exec(line)?.[1] ?? '';
  const fields: [string, string][] = [];
  for (let found = FIELD.exec(tail); found !== null; found = FIELD.exec(tail))
    fields.push([found[1] ?? '', found[2] ?? found[3] ?? (found[4] ?? '').replace(/[,;]$/, '')]);
  return fields;
}

/** Returns a parser of nginx's upstream variables, which it recognises by their names, or else by their form. */
export function nginxReader() {
  const layouts = new Map<string, Layout>();
  return (request: LoggedRequest, line: string, fields: NamedFields): ProxyEntry | undefined => {
    const key = fields.map(([name]) => name).join();
    const layout = layouts.getOrInsertComputed(key, () => fieldLayoutOf(fields));
    const texts = fields.map(([, text]) => text);
    const named = (column: keyof typeof NAMES) => texts[layout.columns[column] ?? texts.length];
    const [ingress, pool = named('pool'), canary = named('canary')] = INGRESS_POOL.exec(line) ?? [];
    const address = layout.namesAddress ? named('address') : texts.findLast((text) => ADDRESS.test(text));
    const addresses = splitAttempts(address);
    const { totalMs, tookMs } = requestAndUpstreamTimes(texts, addresses.length, named('total'), named('time'));
    const statuses = splitAttempts(named('status') ?? texts.findLast((text) => RETRIED_STATUSES.test(text))).map(
      Number,
    );
    // With no live backend, nginx logs the name of the pool, which has no port.
    const backends = addresses.filter((backend, i) => backend.includes(':') && i < tookMs.length);
    const attempts = backends.map((backend, i) => {
      const isRetried = i < addresses.length - 1;
      return attemptOf(backend, tookMs[i] ?? 0, statuses[i] || (isRetried ? 502 : request.status), isRetried);
    });
    if (attempts.length === 0 && request.status !== 502) return undefined;
    const msec = texts.find((text) => MSEC.test(text));
    return {
      proxy: layout.isIngress || ingress !== undefined ? 'ingress-nginx' : 'nginx',
      pool: hasValue(canary) ? canary : pool,
      stampMs: msec === undefined ? request.timeMs : Math.round(Number(msec) * 1_000),
      ageMs: Math.max(totalMs, sum(tookMs)),
      attempts,
      isSticky: hasValue(named('sticky')),
    };
  };
}

type Layout = ReturnType<typeof fieldLayoutOf>;

function fieldLayoutOf(fields: NamedFields) {
  const names = fields.map(([name]) => name.replace(/[${}]/g, ''));
  const columns = columnsOf(names, NAMES);
  // A field named `ua` may be the user agent instead of the upstream address.
  const namesAddress = columns.address !== undefined && names[columns.address] !== 'ua';
  return { columns, namesAddress, isIngress: names.includes('proxy_upstream_name') };
}

/**
 * Finds the request time and the upstream times. Unnamed fields are identified by size: the request time includes the
 * upstream time, which includes the times to connect and to the header.
 */
function requestAndUpstreamTimes(
  texts: readonly string[],
  attempts: number,
  total: string | undefined,
  upstream: string | undefined,
) {
  if (total !== undefined && upstream !== undefined)
    return { totalMs: sum(parseDurationsMs(total)), tookMs: parseDurationsMs(upstream) };
  const times = texts.filter((text) => text !== '-' && SECONDS.test(text)).map(parseDurationsMs);
  times.sort((a, b) => sum(b) - sum(a));
  const fitting = times.filter(({ length }) => length === attempts);
  const guessed = (attempts === 1 && total === undefined ? fitting[1] : undefined) ?? fitting[0] ?? [];
  return {
    totalMs: sum(total === undefined ? (times[0] ?? []) : parseDurationsMs(total)),
    tookMs: upstream === undefined ? guessed : parseDurationsMs(upstream),
  };
}

/**
 * Splits an nginx upstream variable into one value for each attempt. Values after ` : ` belong to an internal redirect,
 * and are dropped.
 */
function splitAttempts(text = ''): readonly string[] {
  if (!text.includes(' ')) return hasValue(text) ? [text] : [];
  const [first = ''] = text.split(' : ');
  return hasValue(first) ? first.split(', ') : [];
}

function parseDurationsMs(text: string | undefined): number[] {
  return splitAttempts(text).map((seconds) => Math.round(Number.parseFloat(seconds.replace(',', '.')) * 1_000) || 0);
}
