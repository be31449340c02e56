import { sum } from 'simple-statistics';
import { columnsOf } from '../../../input/table.ts';
import type { NamedFields } from '../../../traffic/readers/format.ts';
import type { LoggedRequest } from '../../../traffic/readers/logged-request.ts';
import { outcomeOf, type Passage } from './proxied-request.ts';

/** Usual names of nginx's variables in log formats. */
const NAMES = {
  address: ['upstream_addr', 'upstream_address', 'uaddr', 'upstream', 'backend', 'ua'],
  status: ['upstream_status', 'ustatus', 'us'],
  time: ['upstream_response_time', 'upstream_time', 'urt', 'ut'],
  total: ['request_time', 'rt'],
  pool: ['proxy_upstream_name', 'proxy_host', 'pool'],
};

const TAIL = /" \d{3} (?:\d+|-) (.*)$/;
/** `name=value` or a bare value. Without quotes or brackets, a list goes on after `, ` and ` : `. */
const FIELD = /(?:([a-z_]+)(?:=|: |:(?=["\d])))?(?:"([^"]*)"|\[([^\]]*)\](?!:)|((?:, (?![a-z_]+=)| : |\S)+))/gi;
const ADDRESS = /^(?:[\d.]+:\d+|\[[\da-f:.]+\]:\d+|unix:\S+)(?:$|, | : )/i;
const SECONDS = /^(?:(?:\d{1,6}\.\d{3}|-)(?:, | : |$))+$/;
const RETRIED_STATUSES = /^(?:50[0234], )+[1-5]\d\d$/;
const MSEC = /^\d{10}\.\d{3}$/;
/** ingress-nginx writes `[pool] [alternative pool] address`. */
const INGRESS_POOL = / \[(\S+)\] \[\S*\] /;

/** The fields that follow status and bytes in a line of the Common Log Format. */
export function appendedFields(line: string): NamedFields {
  const tail = TAIL.exec(line)?.[1] ?? '';
  return Array.from(tail.matchAll(FIELD), ([, name = '', quoted, bracketed, bare = '']) => [
    name,
    quoted ?? bracketed ?? bare.replace(/[,;]$/, ''),
  ]);
}

/** Reads nginx's upstream variables by their names, or else by their form. */
export function nginxReader() {
  const layouts = new Map<string, Partial<Record<keyof typeof NAMES, number>>>();
  return (request: LoggedRequest, line: string, fields: NamedFields): Passage => {
    const names = fields.map(([name]) => name.replace(/[${}]/g, ''));
    const columns = layouts.get(names.join()) ?? columnsOf(names, NAMES);
    layouts.set(names.join(), columns);
    const texts = fields.map(([, text]) => text);
    const named = (column: keyof typeof NAMES) => texts[columns[column] ?? -1];
    // `ua` may be the user agent.
    const isNamed = columns.address !== undefined && names[columns.address] !== 'ua';
    const addresses = listIn(isNamed ? named('address') : texts.findLast((text) => ADDRESS.test(text)));
    // The request's time includes the upstream's, which includes its times to connect and to the header.
    const times = texts.filter((text) => text !== '-' && SECONDS.test(text)).map(msIn);
    times.sort((a, b) => sum(b) - sum(a));
    const [totalMs = 0] = columns.total === undefined ? [sum(times[0] ?? [])] : msIn(named('total'));
    const fitting = times.filter(({ length }) => length === addresses.length);
    const guessed = (addresses.length === 1 && columns.total === undefined ? fitting[1] : undefined) ?? fitting[0];
    const tookMs = columns.time === undefined ? (guessed ?? []) : msIn(named('time'));
    const statuses = listIn(named('status') ?? texts.findLast((text) => RETRIED_STATUSES.test(text))).map(Number);
    const attempts = addresses.flatMap((backend, i) => {
      const outcome = outcomeOf(statuses[i] || (i === addresses.length - 1 ? request.status : 502));
      const ms = tookMs[i];
      // With no live backend, nginx logs the name of the pool, which has no port.
      return ms === undefined || !backend.includes(':') ? [] : [{ backend, tookMs: ms, outcome }];
    });
    const msec = texts.find((text) => MSEC.test(text));
    return {
      proxy: 'nginx',
      pool: named('pool') ?? INGRESS_POOL.exec(line)?.[1],
      stampMs: msec === undefined ? request.timeMs : Math.round(Number(msec) * 1_000),
      ageMs: Math.max(totalMs, sum(tookMs)),
      attempts,
    };
  };
}

/** One entry for each attempt. After ` : ` an internal redirect went to another pool. */
function listIn(text = ''): readonly string[] {
  const [first = ''] = text.split(' : ');
  return first === '' || first === '-' ? [] : first.split(', ');
}

function msIn(text: string | undefined): number[] {
  return listIn(text).map((seconds) => Math.round(Number.parseFloat(seconds.replace(',', '.')) * 1_000) || 0);
}
