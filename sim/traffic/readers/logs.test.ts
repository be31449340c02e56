import { describe, expect, it } from 'vitest';
import { formatNotice } from '../../../reports/answer/notices.ts';
import { formatOf } from './registry.ts';
import { clf, combined, day, get, LOGGED_GETS, stamp } from './testdata/server-logs.ts';

/** Records and notes of a file with these lines. */
function read(...lines: readonly string[]) {
  const format = formatOf(lines);
  const parser = format?.parser();
  const records = lines.flatMap((line) => parser?.parse(line) ?? []);
  return {
    name: format?.name,
    records: [...records, ...(parser?.rest?.() ?? [])],
    notes: parser?.notices?.().map(formatNotice) ?? [],
  };
}

describe('a GET', () => {
  it.each(LOGGED_GETS)('in the log of %s', (_title, name, lines, differs) => {
    const found = read(...lines);
    expect(found).toMatchObject({ name, records: [{ ...get, timeMs: day('06:15:00'), ...differs }] });
    expect(found.records).toHaveLength(1);
    if (differs.tookMs === undefined) expect(found.records[0]).not.toHaveProperty('tookMs');
  });

  it.each(['-1 0.100 0.010', '0.010 -1 0.010', '0.010 0.100 -1'])('has no duration if ALB logs %s', (times) => {
    const line = (logged: string) =>
      `https 2024-05-13T06:15:00.250000Z app/front/0a1b 192.0.2.7:4111 10.0.3.1:9000 ${logged} 200 200 310 2000 "GET https://a.example:443/a HTTP/2.0" "curl/8.5" - -`;
    const { records } = read(line(times), line('0.010 0.100 0.010'));
    expect(records.map(({ tookMs }) => tookMs)).toEqual([undefined, 120]);
  });
});

/** A common log of these requests, each as `METHOD URL status bytes`. */
function common(...requests: readonly string[]): readonly string[] {
  return requests.map((request, i) => {
    const [, asked, answer] = /^(\S+ \S+) (.*)$/.exec(request) ?? [];
    return `192.0.2.${i} - - ${stamp} "${asked} HTTP/1.1" ${answer}`;
  });
}

/** The parts of the records that matter here: operation, key, size and least size. */
function requests(lines: readonly string[]) {
  return read(...lines).records.map(({ op, key, sizeBytes, leastBytes }) =>
    [op, key, sizeBytes ?? (leastBytes === undefined ? undefined : `≥ ${leastBytes}`)].filter(
      (each) => each !== undefined,
    ),
  );
}

describe('a request in a log', () => {
  it('is for an object, whose key has no signature and is decoded once', () => {
    const lines = common(
      'GET /b/a%2520b?X-Amz-Signature=1&X-Amz-Date=2&x-id=GetObject 200 5',
      'GET /b/a%2520b?GoogleAccessId=x&Expires=1&Signature=y 200 5',
      'GET /b/a%2520b?sv=2022&sr=b&sig=1&se=2024 200 5',
      'GET /b/a%2520b?Policy=x&Signature=y&Key-Pair-Id=z 200 5',
      'GET /page?se=3&comp=x&policy=7 200 5',
      'GET /100%/%FF 200 5',
    );
    const key = '/b/a%20b';
    expect(requests(lines).map(([, name]) => name)).toEqual([
      key,
      key,
      key,
      key,
      '/page?se=3&comp=x&policy=7',
      '/100%/%FF',
    ]);
  });

  it('is a list if it is for names', () => {
    const lines = common(
      'GET /b?list-type=2&prefix=a%2F 200 5',
      'GET /b/?prefix=a 200 5',
      'GET /b/?uploads 200 5',
      'GET /search/all?prefix=a 200 5',
      'GET /b?comp=list&restype=container 200 5',
    );
    expect(requests(lines)).toEqual([
      ['list', '/b/a/'],
      ['list', '/b/a'],
      ['list', '/b/'],
      ['get', '/search/all?prefix=a', 5],
      ['list', '/b/'],
    ]);
  });

  it('is skipped if it is for properties of an object', () => {
    expect(
      requests(common('PUT /b/a?tagging 200 0', 'GET /b?policy 200 9', 'OPTIONS /b/a 200 0', 'GET /b/a 200 1')),
    ).toEqual([['get', '/b/a', 1]]);
  });

  it('is a part of an upload, which is one put of all its bytes when it is complete', () => {
    const part = (method: string, query: string, received: number) =>
      `[2024-05-13T06:15:00.250Z] "${method} /b/a?${query} HTTP/1.1" 200 - ${received} 0 9 8 "192.0.2.7" "-" "-" "h" "-"`;
    const parts = [
      part('POST', 'uploads', 0),
      part('PUT', 'partNumber=1&uploadId=x', 500),
      part('PUT', 'partNumber=2&uploadId=x', 70),
      part('PUT', 'partNumber=2&uploadId=x', 80),
      part('PUT', 'partNumber=1&uploadId=y', 900),
    ];
    expect(requests([...parts, part('POST', 'uploadId=x', 90), part('DELETE', 'uploadId=y', 0)])).toEqual([
      ['put', '/b/a', 580],
    ]);
    // The log ends before.
    expect(requests(parts)).toEqual([
      ['put', '/b/a', '≥ 580'],
      ['put', '/b/a', '≥ 900'],
    ]);
  });

  it('has the least size of an object in a range, and none in an answer without a body', () => {
    expect(
      requests(common('GET /a 206 700', 'GET /a 200 -', 'GET /a 304 -', 'GET /a 404 153', 'PUT /a 200 0')),
    ).toEqual([
      ['get', '/a', '≥ 700'],
      ['get', '/a', 0],
      ['head', '/a'],
      ['get', '/a'],
      ['put', '/a'],
    ]);
  });

  it('has its site in the key if the log has several', () => {
    const [a = '', b = ''] = common('GET /x 200 1', 'GET /x 200 1');
    const keys = (...lines: readonly string[]) => requests(lines).map(([, key]) => key);
    expect(keys(`a.example:443 ${a}`, `b.example:443 ${b}`)).toEqual(['a.example/x', 'b.example/x']);
    expect(keys(`a.example:443 ${a}`, `A.example:80 ${b}`)).toEqual(['/x', '/x']);
  });
});

describe('a log', () => {
  const journal = (text: string) =>
    JSON.stringify({ log: `${text}\n`, stream: 'stdout', time: '2024-05-13T06:15:01Z' });
  it.each<[string, (line: string) => string]>([
    ['syslog', (line) => `May 13 08:15:01 edge-1 nginx[7]: ${line}`],
    ['syslog with ISO times', (line) => `2024-05-13T08:15:01.123+02:00 edge-1 nginx: ${line}`],
    ['RFC 5424', (line) => `<190>1 2024-05-13T06:15:01Z edge-1 nginx 7 - - ${line}`],
    ["Docker's json-file", journal],
    ['docker logs --timestamps', (line) => `2024-05-13T06:15:01.123456789Z ${line}`],
    ['docker compose logs', (line) => `web-1  | ${line}`],
    ['Kubernetes', (line) => `2024-05-13T06:15:01.123456789Z stdout F ${line}`],
  ])('may come out of %s, with other messages of its server', (_title, wrap) => {
    const lines = ['start worker process 30', combined, `${combined} 0.120`, 'exiting'].map(wrap);
    const record = { ...get, timeMs: day('06:15:00') };
    expect(read(...lines)).toMatchObject({ name: 'common-log', records: [record, { ...record, tookMs: 120 }] });
    const parser = formatOf(lines)?.parser();
    expect(() => parser?.parse(wrap(combined.replace(' 200 ', ' 2x0 ')))).toThrow('field status: found "2x0"');
  });

  it('notes which number is taken for a duration, and which fields are not read', () => {
    expect(read(`${combined} 120000`)).toMatchObject({
      records: [{ tookMs: 120 }],
      notes: [expect.stringMatching(/µs.*%D/)],
    });
    // Seconds, as %T has them: most are 0.
    expect(read(`${combined} 0`, `${combined} 1`).records[1]).not.toHaveProperty('tookMs');
    expect(read(`${combined} "abc"`).notes).toEqual(['these fields are not read: field 3 after the bytes']);
    expect(read(combined, `${combined} "-"`).notes).toEqual([]);
    expect(() =>
      formatOf([combined])
        ?.parser()
        .parse(combined + combined),
    ).toThrow('accepted: one request a line');
  });

  it.each([
    [
      's3-access',
      `0f1e pics ${stamp} 192.0.2.7 - 3E57 REST.GET.OBJECT a "GET /a HTTP/1.1" 200 - 5 x5 1 1`,
      'field object size: found "x5"',
    ],
    ['haproxy', '192.0.2.7:4111 [13/May/2024:06:15:00.250] web~ store/s1 1/0/2/100/120 200', 'field bytes: missing'],
    ['w3c-extended', '2024-05-13\t06:15:61\tDUB56-P1', 'field time: found "06:15:61"; accepted: 09:26:53'],
    ['minio-audit', '{"deploymentid":"5b0c","api":{}}', 'field time: missing'],
    ['traefik', '{"DownstreamStatus":200,', 'accepted: a JSON object'],
  ])('of %s is refused by field', (name, line, complaint) => {
    expect(() => formatOf([], name)?.parser().parse(line)).toThrow(complaint);
  });
});

describe("a log in a server's custom format", () => {
  const asked = (format: string, line: string) => {
    const parser = formatOf([line], format)?.parser();
    return parser?.parse(line);
  };

  it.each([
    [
      'nginx',
      '$remote_addr|$msec|"$request_method $request_uri"|$status|$body_bytes_sent|$request_time|$upstream_addr',
      '192.0.2.7|1715580900.250|"GET /pics/a%20b.png"|200|2000|0.120|10.0.3.1:9000',
    ],
    [
      'Apache',
      '%h %{us}T \\"%r\\" %>s %b %t',
      `192.0.2.7 120000 "GET /pics/a%20b.png HTTP/1.1" 200 2000 ${stamp.replace(':00 ', ':00.250 ')}`,
    ],
  ])('is read by the configuration of %s', (_server, format, line) => {
    expect(asked(format, line)).toEqual([{ ...get, timeMs: day('06:15:00.250'), tookMs: 120 }]);
  });

  it('takes the most precise of several durations, not their sum', () => {
    expect(asked('%h %l %u %t "%r" %>s %b %T/%D', `${clf} 2/2500000`)).toMatchObject([{ tookMs: 2500 }]);
  });

  it('must have a time and a request, and match the lines', () => {
    expect(() => asked('$remote_addr $status', '192.0.2.7 200')).toThrow(
      'accepted: a log format with a time and a request',
    );
    expect(() => asked('%h %t "%r"', combined)).toThrow('field line: found');
  });
});

describe('what a log holds beside reads and writes of whole objects', () => {
  const web = (request: string, status: number) => `192.0.2.7 - - ${stamp} "${request} HTTP/1.1" ${status} 2000`;
  const rgw = (request: string) =>
    `1 beast: 0x7f: 192.0.2.7 - - [2024-05-13T08:15:00.120047+0200] "${request} HTTP/1.1" 200 9 - "s3cmd" -`;

  it('refused writes change nothing, and are counted', () => {
    const lines = [web('PUT /a', 403), web('DELETE /a', 503), web('PUT /a', 307), web('POST /form', 302)];
    expect(read(...lines)).toMatchObject({ records: [{ key: '/form' }], notes: ['refused writes are left out: 3'] });
  });

  it('a delete of many keys deletes each', () => {
    const api = { name: 'DeleteMultipleObjects', bucket: 'b', objects: [{ objectName: 'x' }, { objectName: 'y' }] };
    const line = JSON.stringify({ deploymentid: '5b0c', time: '2024-05-13T06:15:00Z', api });
    expect(requests([line]).flat()).toEqual(['delete', 'b/x', 'delete', 'b/y']);
    expect(read(web('POST /b?delete', 200)).notes).toEqual(['bulk deletes that name no key are left out: 1']);
  });

  it("probes and admin calls of a gateway are counted, but a site's pages are played", () => {
    expect(read(rgw('HEAD /'), rgw('PUT /admin/user?uid=a'), rgw('GET /admin/a.png'))).toMatchObject({
      records: [{ key: '/admin/a.png', timeMs: expect.closeTo(day('06:15:00.120'), 0) }],
      notes: ['health probes and admin calls are left out: 2, such as /, /admin/user'],
    });
    expect(requests([web('GET /', 200), web('GET /minio/health/live', 200)])).toEqual([['get', '/', 2000]]);
  });

  it.each([
    '/start.sh: starting the server',
    '2024/05/13 08:15:00 [error] 29#29: *1 open() failed, request: "GET /favicon.ico HTTP/1.1"',
    '192.0.2.7:4111 [13/May/2024:06:15:00.250] web/1: SSL handshake failure',
  ])('the message %s is counted', (message) => {
    for (const line of [clf, '{"time":"2024-05-13T06:15:00Z","method":"GET","path":"/a","status":0}']) {
      const { records, notes } = read(message, line, line);
      expect([records.length, notes.at(-1)]).toEqual([2, expect.stringContaining('for an object are left out: 1')]);
    }
  });

  it.each([
    '{"start_time":"2024-05-13T06:15:00Z","method":"GET","path":"/a","response_code":200,"duration":12}',
    '{"EdgeStartTimestamp":1715580900000000000,"ClientRequestURI":"/a","EdgeTimeToFirstByteMs":12}',
  ])('durations of Istio and Cloudflare are ms (%#)', (line) => {
    expect(read(line).records).toMatchObject([{ timeMs: day('06:15:00'), key: '/a', tookMs: 12 }]);
  });
});
