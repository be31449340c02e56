import { describe, expect, it } from 'vitest';
import { scratchFile } from '../testdata/scratch-file.ts';
import { type LogOptions, readProxyLog } from './read-log.ts';

const read = (lines: readonly string[], options?: LogOptions) =>
  readProxyLog('.', scratchFile('a.log', `${lines.join('\n')}\n`), options);

const combined = '192.0.2.7 - - [14/Mar/2026:09:00:01 +0000] "POST /a%20b HTTP/1.1" 200 9 "-" "curl/8.5"';
const ARRIVAL_MS = Date.UTC(2026, 2, 14, 9, 0, 1, 100);
const answered = { backend: '10.0.0.2:80', tookMs: 120, outcome: 'answered' };
const [addresses, times, msec] = ['10.0.0.1:80, 10.0.0.2:80', '0.030, 0.120', '1773478801.260'];

describe("a proxy's log", () => {
  it.each<[string, string, LogOptions?]>([
    ['names', `${combined} rt=0.160 ua="${addresses}" us="502, 200" uct="-, 0.001" urt="${times}" msec=${msec}`],
    ['names without quotes', `${combined} upstream_addr: ${addresses} upstream_time=${times} rt=0.160 ${msec}`],
    ['ingress-nginx', `${combined} 310 0.160 [web-80] [] ${addresses} 0, 9 ${times} 502, 200 5ab3 ${msec}`],
    ['brackets', `${combined} [${addresses}] [0.160] [${times}] ${msec}`],
    ['commas and units', `${combined} upstream=${addresses}, urt=${times}s, rt=0.160s msec:${msec}`],
    ['a container', `web-1  | ${combined} "${addresses}" 0.160 ${times} ${msec}`],
    [
      'JSON',
      JSON.stringify({
        msec,
        request: 'GET /a%20b',
        status: 200,
        request_time: 0.16,
        upstream_host: 'web',
        upstream_addr: addresses,
        upstream_response_time: times,
      }),
    ],
    [
      'its own format',
      `${msec} /a%20b GET ${addresses} ${times} 0.160`,
      { format: '$msec $request_uri $request_method $upstream_addr $upstream_response_time $request_time' },
    ],
  ])('of nginx lists retries, with %s', async (_, line, options) => {
    const attempts = [{ backend: '10.0.0.1:80', tookMs: 30, outcome: 'failed' }, answered];
    const requests = [{ target: '/a%20b', attempts }];
    expect(await read([line], options)).toMatchObject({ proxy: 'nginx', clockMs: ARRIVAL_MS, requests });
  });

  const start = '2026-03-14T09:00:01.100Z';
  const get = '"GET /a HTTP/1.1"';
  it.each<[number, (status: number) => string]>([
    [499, (status) => `${combined.replace('200', `${status}`)} 0.160 10.0.0.2:80 0.120 ${msec}`],
    [0, (status) => `[${start}] ${get} ${status} DC 0 0 120 - "-" "curl" "1" "web" "10.0.0.2:80"`],
    [
      -1,
      (status) => `192.0.2.7:1 [14/Mar/2026:09:00:01.095] in w/b 0/0/1/-1/9 ${status} 0 - - CH-- 1/1/1/1/0 0/0 ${get}`,
    ],
  ])('counts the clients that gave up, by the status %d', async (status, line) => {
    expect((await read([line(200), line(404)])).notes).toEqual([]);
    const { notes } = await read([line(200), line(status), line(status)]);
    expect(notes).toEqual([expect.stringContaining('Clients gave up on 2 requests')]);
  });

  it.each([
    ['nginx', `${combined} 0.160 10.0.0.2:80 0.001 0.120 ${msec}`],
    [
      'HAProxy',
      `192.0.2.7:1 [14/Mar/2026:09:00:01.095] in web/10.0.0.2:80 5/0/1/119/130 200 9 - - ---- 1/1/1/1/0 0/0 ${get}`,
    ],
    ['Envoy', `[${start}] ${get} 200 - 0 9 125 120 "-" "curl" "id" "h" "tcp://10.0.0.2:80"`],
    [
      'Envoy',
      `[${start}] ${get} 200 - via_upstream - "-" 0 9 125 120 "-" "curl" "id" "h" "10.0.0.2:80" outbound|80||web`,
    ],
    [
      'Envoy',
      JSON.stringify({
        start_time: start,
        path: '/a',
        response_code: 200,
        duration: 120,
        upstream_host: '10.0.0.2:80',
      }),
    ],
    [
      'ALB',
      `http 2026-03-14T09:00:01.222Z app/lb/1 192.0.2.7:1 10.0.0.2:80 0.001 0.120 0.000 200 200 3 9 ${get} ` +
        `"curl" - - arn:targetgroup/web/1 "Root=1" "-" "-" 0 ${start} "forward"`,
    ],
  ])('of %s gives arrival, backend and time (%#)', async (proxy, line) => {
    expect(await read([line])).toMatchObject({ proxy, clockMs: ARRIVAL_MS, requests: [{ attempts: [answered] }] });
  });

  it('without backends is refused with the log_format that adds them', async () => {
    await expect(read([`${combined} 0.160`])).rejects.toThrow(/log_format.*\$upstream_addr.*\$upstream_response_time/s);
  });

  it('of ingress-nginx shows the time-out before a retry', async () => {
    const { requests } = await read([`${combined} 310 0.160 [web-80] [] ${addresses} 0, 9 ${times} 504, 200 5ab3`]);
    expect(requests[0]?.attempts.map(({ outcome }) => outcome)).toEqual(['timeout', 'answered']);
  });

  it('is cut by the times of arrival', async () => {
    const line = (end: number, took: number) => `${combined.replace(':01 ', `:0${end} `)} 10.0.0.1:80 ${took}.000`;
    const lines = [line(1, 1), line(8, 6), line(9, 2), line(9, 0)];
    const tookMs = async (part: LogOptions) =>
      (await read(lines, part)).requests.map(({ attempts }) => attempts[0]?.tookMs);
    expect(await tookMs({ until: '09:00:05' })).toEqual([1_000, 6_000]);
    expect(await tookMs({ from: '09:00:05' })).toEqual([2_000, 0]);
  });

  it('passes over a busier pool of one backend', async () => {
    const line = (host: number) => `${combined} pool=${host === 1 ? 'auth' : 'web'} 10.0.0.${host}:80 0.120`;
    expect((await read([1, 1, 1, 2, 3].map(line))).requests).toMatchObject([{ pool: 'web' }, { pool: 'web' }]);
  });

  it('keeps pools apart, even without their names', async () => {
    const line = (path: string, host: number) => `${combined.replace('/a%20b', path)} 0.160 10.0.0.${host}:80 0.120`;
    const lines = [line('/api/a', 1), line('/api/b', 2), line('/api/c', 1), line('/img/a', 3), line('/img/b', 4)];
    const targets = async (options = {}) => (await read(lines, options)).requests.map(({ target }) => target);
    expect(await targets()).toEqual(['/api/a', '/api/b', '/api/c']);
    expect(await targets({ pool: '10.0.0.4:80' })).toEqual(['/img/a', '/img/b']);
  });
});
