import { describe, expect, it } from 'vitest';
import { formatNotice } from '../../../reports/answer/notices.ts';
import type { TimeUnit } from '../../input/moments.ts';
import { formatOf } from './registry.ts';

function read(text: string, unit?: TimeUnit) {
  const lines = text.split('\n');
  const format = formatOf(lines, undefined, unit);
  const parser = format?.parser();
  const records = lines.flatMap((line) => parser?.parse(line) ?? []);
  return { ...format, records, notes: parser?.notices?.().map(formatNotice) ?? [] };
}

const noon = Date.UTC(2024, 4, 13, 12);

it("a scanner's request in a JSON log is no malformed line", () => {
  const line = (method: string, status: number) => JSON.stringify({ time: 1, uri: '/a', method, status });
  expect(read([line('GET', 404), line('', 400), line('SSTP_DUPLEX_POST', 405)].join('\n')).records).toHaveLength(1);
});

describe('a table of requests', () => {
  const put = { timeMs: noon, op: 'put', key: 'a, b.png', sizeBytes: 2000 };
  const get = { timeMs: noon + 1500, op: 'get', key: 'c', sizeBytes: 30 };

  it.each([
    [
      'commas and quotes',
      'time,key,op,size\n2024-05-13T12:00:00Z,"a, b.png",PUT,2000\n2024-05-13T12:00:01.5Z,c,get,30',
    ],
    [
      'semicolons',
      'Key;Size;Timestamp;Method\na, b.png;2000;13.05.2024 12:00:00,0;put\nc;30;13.05.2024 12:00:01,5;GET',
    ],
    ['tabs', 'ts\tobject_id\tbytes\tverb\n1715601600.0\ta, b.png\t2000\twrite\n1715601601.5\tc\t30\tread'],
    [
      'ms since 1970',
      'size,date,object,operation\n2000,1715601600000,"a, b.png",PutObject\n30,1715601601500,c,GetObject',
    ],
    [
      'JSON lines',
      '{"time":"2024-05-13 12:00:00","key":"a, b.png","op":"PUT","size":2000}\n{"size":30,"op":"GET","time":"2024-05-13 12:00:01.500","key":"c"}',
    ],
    [
      'a title',
      'Our store,,,\ntime,key,op,size\n2024-05-13T12:00:00Z,"a, b.png",PUT,2000\n2024-05-13T12:00:01.5Z,c,get,30',
    ],
  ])('may have %s', (_what, text) => {
    expect(read(text)).toMatchObject({ hasEpoch: true, gridMs: 0, records: [put, get], notes: [] });
  });

  it.each([
    ['decimal commas', 'time;key;duration_ms\n1;a;3,5\n2;b;1.204', [3.5, 1204]],
    ['three decimals', 'time\tkey\trequest_time\n1\ta\t1.250', [1250]],
    ['gaps', 'time,key,duration_ms\n1,a,NaN\n2,b,n/a\n3,c,-1\n4,d,7', [undefined, undefined, undefined, 7]],
    ['two units', 'time,key,request_time,duration_ms\n1,a,0.012,12', [12]],
  ])('may have durations with %s', (_what, text, ms) => {
    expect(read(text).records.map(({ tookMs }) => tookMs)).toEqual(ms);
  });

  it('names the column of a bad duration as the header does', () => {
    expect(() => read('time,key,latency_ms\n1,a,3\n2,b,slow')).toThrow(/latency_ms.*slow/);
  });

  it('has times in the unit that is named, that its title has, or s', () => {
    const times = (text: string, unit?: TimeUnit) => read(text, unit).records.map(({ timeMs }) => timeMs);
    expect(times('time,key,op\n5,a,get\n17,b,get')).toEqual([5000, 17_000]);
    expect(times('time,key,op\n5,a,get\n17,b,get', 'µs')).toEqual([0.005, 0.017]);
    expect(times('Time (ms),key,op\n5,a,get\n17,b,get')).toEqual([5, 17]);
    expect(read('Time (ms),key,op\n5,a,get').notes).toEqual([]);
    expect(read('time,key,op\n5,a,get')).toMatchObject({
      hasEpoch: false,
      gridMs: 1000,
      notes: ['times are assumed to be s from the start; --time-unit changes it'],
    });
  });

  it('is spread over a minute if a spreadsheet has cut the seconds off', () => {
    expect(read('time,key,op\n13.05.2024 12:00,a,get\n13.05.2024 12:05,b,get').gridMs).toBe(60_000);
  });

  it('names missing columns, and columns that are not read', () => {
    expect(read('time,key,region\n2024-05-13T12:00:00Z,a,eu').notes).toEqual([
      'every request is assumed to be a get, because no column is named `operation`, `op` or `method`',
      'these fields are not read: region',
    ]);
  });

  it('may be what a server writes as JSON', () => {
    const line = (status: number, method: string) =>
      JSON.stringify({
        time_local: '13/May/2024:12:00:00 +0000',
        msec: '1715601600.250',
        request: `${method} /pics/a%20b.png HTTP/1.1`,
        status: String(status),
        body_bytes_sent: '2000',
        request_time: '0.120',
        remote_addr: '192.0.2.7',
        http_user_agent: 'curl/8.5',
      });
    const answered = { timeMs: noon + 250, key: '/pics/a b.png', client: '192.0.2.7', tookMs: 120 };
    const { records, notes } = read([line(200, 'GET'), line(206, 'GET'), line(204, 'OPTIONS')].join('\n'));
    expect(records).toEqual([
      { ...answered, op: 'get', missing: false, sizeBytes: 2000 },
      { ...answered, op: 'get', missing: false, leastBytes: 2000, rangeBytes: 2000 },
    ]);
    expect(notes).toEqual([expect.stringContaining('left out: 1, such as OPTIONS')]);
  });

  it('has sizes of answers where it has their status', () => {
    const rows = ['0,a,GET,700,206', '1,a,GET,900,200', '2,b,GET,153,404', '3,c,PUT,80,200', '4,d,PUT,0,200'];
    const { records } = read(['time_s,key,method,size,status', ...rows].join('\n'));
    expect(records.map(({ sizeBytes, leastBytes }) => [sizeBytes, leastBytes])).toEqual([
      [undefined, 700],
      [900, undefined],
      [undefined, undefined],
      [80, undefined],
      [undefined, undefined],
    ]);
  });

  it("may be Google Cloud Storage's usage log", () => {
    const header =
      '"time_micros","c_ip","cs_method","cs_uri","sc_status","cs_bytes","sc_bytes","time_taken_micros","cs_host","cs_bucket","cs_object"';
    const row = (method: string, uri: string, object: string) =>
      `"1715601600250000","192.0.2.7","${method}","${uri}","200","0","2000","120000","storage.googleapis.com","pics","${object}"`;
    const { records } = read(
      [header, row('GET', '/pics/a%20b.png', 'a b.png'), row('GET', '/pics?prefix=a', '')].join('\n'),
    );
    expect(records).toMatchObject([
      { timeMs: noon + 250, op: 'get', key: 'pics/a b.png', sizeBytes: 2000, tookMs: 120, client: '192.0.2.7' },
      { op: 'list', key: 'pics/a' },
    ]);
  });

  it.each([
    ['time,key,op\n1,a,fetsch', 'field op: found "fetsch"; accepted: get, gets, read'],
    ['time,key,size\n1,a,big', 'field size: found "big"; accepted: a number of bytes'],
    ['time,key,op\n1,,get', 'field key: found ""; accepted: a name'],
    ['Date,key\n01/02/2024 10:00,a', "column Date: found '01/02/2024', which can be 2024-02-01 or 2024-01-02"],
    ['time;key;size\n1;a;1.234', "column size: found '1.234', which can be 1.234 or 1234"],
    ['time,key,size\n1,a,5,7', 'found 4 cells; accepted: 3'],
  ])('is refused where a cell is not what its column holds (%#)', (text, complaint) => {
    expect(() => read(text)).toThrow(complaint);
  });
});
