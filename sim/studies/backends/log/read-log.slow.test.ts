import { describe, expect, it } from 'vitest';
import { scratchFile } from '../testdata/scratch-file.ts';
import { type LogOptions, readProxyLog } from './read-log.ts';

const read = (lines: readonly string[], options?: LogOptions) =>
  readProxyLog('.', scratchFile('a.log', `${lines.join('\n')}\n`), options);

const combined = '192.0.2.7 - - [14/Mar/2026:09:00:01 +0000] "POST /a%20b HTTP/1.1" 200 9 "-" "curl/8.5"';
const ARRIVAL_MS = Date.UTC(2026, 2, 14, 9, 0, 1, 100);
const answered = { backend: '10.0.0.2:80', tookMs: 120, outcome: 'answered' };
const addresses = '10.0.0.1:80, 10.0.0.2:80';
const times = '0.030, 0.120';
const msec = '1773478801.260';

describe("a proxy's log", () => {
  it('keeps no credential of a URL', async () => {
    const line = `${combined.replace('/a%20b', '/a?id=42&token=x')} 4 "web@docker" "http://ann:pw@10.0.0.2:80/" 9ms`;
    const attempts = [{ backend: '10.0.0.2:80' }];
    expect(await read([line])).toMatchObject({ requests: [{ target: '/a?id=42&token=2d711642b726', attempts }] });
  });

  it('tells clients apart, and keeps none of their addresses', async () => {
    const lineOf = (address: string) => `${combined.replace('192.0.2.7', address)} 4 "web" "http://10.0.0.2:80/" 9ms`;
    const log = await read(['192.0.2.7', '192.0.2.8', '192.0.2.7'].map(lineOf));
    expect(log.requests.map(({ client }) => client)).toEqual([0, 1, 0]);
    expect(JSON.stringify(log)).not.toContain('192.0.2.');
  });

  it("refuses an escape code in a backend's name", async () => {
    const line = `${combined} 4 "web" "http://a\x1b[8m:80" 9ms`;
    await expect(read([line])).rejects.toThrow('line 1: found the control character U+001B in "a\\u001b[8m:80"');
  });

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
  ])('of nginx lists retries, with %s', async (form, line, options) => {
    const proxy = form === 'ingress-nginx' ? form : 'nginx';
    const attempts = [{ backend: '10.0.0.1:80', tookMs: 30, outcome: 'failed' }, answered];
    const requests = [{ target: '/a%20b', attempts }];
    expect(await read([line], options)).toMatchObject({ proxy, clockMs: ARRIVAL_MS, requests });
  });

  const start = '2026-03-14T09:00:01.100Z';
  const get = '"GET /a HTTP/1.1"';
  it.each<[number, (status: number) => string]>([
    [499, (status) => `${combined.replace('200', `${status}`)} 0.160 10.0.0.2:80 0.120 ${msec}`],
    [0, (status) => `[${start}] ${get} ${status} DC 0 0 120 - "-" "curl" "1" "web" "10.0.0.2:80"`],
    [
      -1,
      (status) =>
        `192.0.2.7:1 [14/Mar/2026:09:00:01.095] in w/b ` +
        `0/0/1/${status < 0 ? '-1/9 -1 0 - - CH' : '8/9 200 0 - - --'}-- 1/1/1/1/0 0/0 ${get}`,
    ],
  ])('counts the clients that gave up, by the status %d', async (status, line) => {
    const { requests } = await read([line(200), line(status)]);
    expect(requests).toMatchObject([
      { attempts: [{ outcome: 'answered' }] },
      { attempts: [{ status: 499, outcome: 'timeout' }] },
    ]);
  });

  const caddy = (fields: object) =>
    JSON.stringify({
      ts: (ARRIVAL_MS + 120) / 1_000,
      logger: 'http.log.access.log0',
      request: { method: 'GET', uri: '/a' },
      duration: 0.12,
      status: 200,
      ...fields,
    });

  it.each([
    ['nginx', `${combined} 0.160 10.0.0.2:80 0.001 0.120 ${msec}`],
    [
      'HAProxy',
      `192.0.2.7:1 [14/Mar/2026:09:00:01.095] in web/10.0.0.2:80 5/0/1/19/125 200 9 - - ---- 1/1/1/1/0 0/0 ${get}`,
    ],
    ['Envoy', `[${start}] ${get} 200 - 0 9 120 20 "-" "curl" "id" "h" "tcp://10.0.0.2:80"`],
    [
      'Istio',
      `[${start}] ${get} 200 - via_upstream - "-" 0 9 120 20 "-" "curl" "id" "h" "10.0.0.2:80" outbound|80||web`,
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
      'Traefik',
      JSON.stringify({
        StartUTC: start,
        RequestMethod: 'GET',
        RequestPath: '/a',
        DownstreamStatus: 200,
        Duration: 12e7,
        ServiceAddr: '10.0.0.2:80',
      }),
    ],
    ['Caddy', caddy({ upstream: '10.0.0.2:80' })],
    ['Caddy', caddy({ peer: '192.0.2.7:1', served_by: 'tcp/10.0.0.2:80' })],
    ['Caddy', caddy({ upstream_host: '10.0.0.2', upstream_hostport: '10.0.0.2:80', duration: '120ms' })],
    ['Caddy', caddy({ resp_headers: { 'X-Upstream': ['10.0.0.2:80'] } })],
    [
      'Caddy',
      '2026/03/14 09:00:01.220\tINFO\thttp.log.access.log0\thandled request\t' +
        '{"request": {"method": "GET", "uri": "/a", "headers": {"A": ["b"], "Date": ["c"]}}, ' +
        '"duration": 0.12, "status": 200, "upstream": "10.0.0.2:80"}',
    ],
    [
      'ALB',
      `http 2026-03-14T09:00:01.222Z app/lb/1 192.0.2.7:1 10.0.0.2:80 0.001 0.120 0.000 200 200 3 9 ${get} ` +
        `"curl" - - arn:targetgroup/web/1 "Root=1" "-" "-" 0 ${start} "forward"`,
    ],
  ])('of %s gives arrival, backend and time (%#)', async (proxy, line) => {
    expect(await read([line])).toMatchObject({ proxy, clockMs: ARRIVAL_MS, requests: [{ attempts: [answered] }] });
  });

  const haproxy = (middle: string) => `192.0.2.7:1 [14/Mar/2026:09:00:01.095] in web/${middle} 9/9/5/1/0 0/0 ${get}`;
  const envoy = (middle: string) => `[${start}] ${get} ${middle} 0 9 120 20 "-" "curl" "id" "h" "10.0.0.2:80"`;
  const grpc = (grpc_status: string | number) =>
    JSON.stringify({
      start_time: start,
      path: '/a',
      response_code: 200,
      duration: 1,
      upstream_host: 'a:1',
      grpc_status,
    });
  const nginx = (status: number, tail: string) => `${combined.replace('200', `${status}`)} rt=0.160 ${tail}`;
  const failed = { attempts: [{ outcome: 'failed' }] };
  it.each([
    [haproxy('a 0/0/0/58/863 200 9 - - ----'), { attempts: [{ tookMs: 863 }], isSticky: false, isQueued: false }],
    [haproxy('a 0/0/0/58/70 200 9 - - SD--'), failed],
    [haproxy('a 0/0/0/58/70 200 9 - - CD--'), { attempts: [{ outcome: 'answered' }] }],
    [haproxy('a 0/0/0/-1/70 400 0 - - CH--'), { attempts: [{ outcome: 'timeout' }] }],
    [haproxy('a 0/0/0/58/+58 200 +9 - - ----'), { attempts: [{ tookMs: 58 }], openAtHeader: 4 }],
    [haproxy('a 0/30/0/58/88 200 9 - - --VN'), { attempts: [{ tookMs: 58 }], isSticky: true, isQueued: true }],
    [envoy('200 UC'), failed],
    [`${envoy('200 -')} Unavailable`, failed],
    [grpc('Unavailable'), failed],
    [grpc(14), failed],
    [caddy({ upstream: 'a:1', status: 502, upstream_retries: 1 }), { ...failed, isRedispatched: true }],
    [caddy({ upstream: 'a:1', status: 0 }), { attempts: [{ outcome: 'timeout' }], isRedispatched: false }],
    [grpc('NOT_FOUND'), { attempts: [{ outcome: 'answered', status: 404 }] }],
    [nginx(200, `ua="${addresses}" us="429, 200" ut="${times}"`), { attempts: [{ outcome: 'failed' }, answered] }],
    [nginx(200, 'ua="10.0.0.2:80" ut="0.120" sticky=a1'), { isSticky: true }],
    [`${combined} 310 0.160 [web-80] [canary-80] 10.0.0.2:80 9 0.120 200 5ab3`, { pool: 'canary-80' }],
    [`${combined} 7 "web@file" "http://10.0.0.2:80" 120ms`, { pool: 'web@file', attempts: [answered] }],
  ])('reads %s', async (line, request) => expect((await read([line])).requests).toMatchObject([request]));

  it.each([
    [haproxy('<NOSRV> 0/500/-1/-1/500 503 9 - - sQ--'), haproxy('a 0/0/0/9/9 200 9 - - ----')],
    [envoy('503 UO'), envoy('200 -')],
    [caddy({ upstream: null, status: 503 }), caddy({ upstream: 'a:1' })],
    [nginx(502, 'ua="web" us="502" ut="0.000"'), nginx(200, 'ua="10.0.0.2:80" us="200" ut="0.120"')],
  ])('keeps as an error of no backend %s', async (unserved, served) => {
    expect((await read([served, unserved])).requests.map(({ attempts }) => attempts.length)).toEqual([1, 0]);
  });

  it('without backends is refused with the log_format that adds them', async () => {
    await expect(read([`${combined} 0.160`])).rejects.toThrow(/log_format.*\$upstream_addr.*\$upstream_response_time/s);
  });

  it('of Caddy without backends is refused with the directive that adds them', async () => {
    await expect(read([caddy({ client: '192.0.2.7:1' })])).rejects.toThrow(/Caddy.*log_append upstream \{/s);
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
