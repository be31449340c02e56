import { describe, expect, it } from 'vitest';
import { msrCambridge } from './block-devices.ts';
import { commonLog } from './common-log.ts';
import type { LineParser, TraceFormat, TraceRecord } from './format.ts';
import { ibmCos } from './ibm-cos.ts';
import { libCacheSimCsv, oracleGeneral } from './libcachesim.ts';
import { mooncake } from './mooncake.ts';
import { traceFormats } from './registry.ts';
import { twitter } from './twitter.ts';
import { wikimedia } from './wikimedia.ts';
import { worldCup98 } from './world-cup-98.ts';

/** Lines of each format, quoted from the data sets' own descriptions. */
const lines = {
  clf: 'in24.inetnebr.com - - [01/Aug/1995:00:00:01 -0400] "GET /shuttle/missions/sts-68/news/sts-68-mcc-05.txt HTTP/1.0" 200 1839',
  notModified: 'uplherc.upl.com - - [01/Aug/1995:00:00:07 -0400] "GET / HTTP/1.0" 304 0',
  http09: '130.54.25.198 - - [01/Jun/1995:00:28:36 -0600] "GET /~macphed/finite/fe_resources/node1.html" 200 9651',
  combined:
    '86.1.76.62 - - [17/May/2015:11:05:19 +0000] "GET /style2.css HTTP/1.1" 200 4877 "http://www.semicomplete.com/projects/xdotool/" "Mozilla/5.0 (X11; Linux x86_64; rv:24.0)"',
  twitterGet: '0,q:q:1:8WTfjZU14ee,17,213,4,get,0',
  twitterAdd: '0,yDqF:vS:GKA9AK1xJxJ9nKA991,26,27,18,add,86400',
  twitterDelete: '0,q:q:1:FyQjIMHMee,16,0,177,delete,0',
  ibmPut: '1219008 REST.PUT.OBJECT 8d4fcda3d675bac9 1056',
  ibmGet: '1232488 REST.GET.OBJECT 95d363d3fbdc0b03 1168 0 1167',
  msr: '128166385295514663,hm,0,Write,9056014336,2048,2833',
  wikiImage: '0\t-1679404160\tpng\t17635\t2.09E-4',
  ibmEmpty: '196535044 REST.GET.OBJECT 8688e0d2d279c9bb 0 0 -1',
};

const parse = (format: TraceFormat, line: string): TraceRecord | undefined => format.parser().parse(line)[0];

describe('the common log reader', () => {
  it('reads time, operation, URL, size and client', () => {
    expect(parse(commonLog, lines.clf)).toEqual({
      timeMs: 807_249_601_000,
      op: 'get',
      key: '/shuttle/missions/sts-68/news/sts-68-mcc-05.txt',
      client: 'in24.inetnebr.com',
      sizeBytes: 1839,
      missing: false,
    });
  });

  it('reads Combined, requests without a protocol, and other zones', () => {
    expect(parse(commonLog, lines.combined)).toMatchObject({
      key: '/style2.css',
      sizeBytes: 4877,
      timeMs: 1_431_860_719_000,
    });
    expect(parse(commonLog, lines.http09)).toMatchObject({
      key: '/~macphed/finite/fe_resources/node1.html',
      timeMs: 801_988_116_000,
    });
  });

  it('takes 304 for a head, whose size is unknown, and 404 for an object that is not there', () => {
    expect(parse(commonLog, lines.notModified)).toMatchObject({ op: 'head', key: '/' });
    expect(parse(commonLog, lines.notModified)).not.toHaveProperty('sizeBytes');
    expect(parse(commonLog, lines.clf.replace('200 1839', '404 -'))).toMatchObject({ op: 'get', missing: true });
  });

  it('reads URLs with spaces and quotes, and leaves garbage and other methods out', () => {
    expect(parse(commonLog, lines.clf.replace('/shuttle', '/a "b" c'))).toMatchObject({
      key: expect.stringMatching(/^\/a "b" c/),
    });
    expect(parse(commonLog, lines.clf.replace(/GET .*1\.0/, '-'))).toBeUndefined();
    expect(parse(commonLog, lines.clf.replace('GET', 'OPTIONS'))).toBeUndefined();
  });
});

describe('the libCacheSim reader', () => {
  it('finds its columns by name', () => {
    const cloudPhysics = libCacheSimCsv.parser();
    expect(cloudPhysics.parse('version,time,op,size,lbn')).toEqual([]);
    expect(cloudPhysics.parse('1,5633898,2a,512,42932745')).toEqual([
      { timeMs: 5_633_898_000, op: 'put', key: 'block/42932745', sizeBytes: 512 },
    ]);
    const cache = libCacheSimCsv.parser();
    cache.parse('time, object, size, next_access_vtime');
    expect(cache.parse('7, 42, 100, -1')).toEqual([{ timeMs: 7000, op: 'get', key: 'block/42', sizeBytes: 100 }]);
  });
});

describe('the Mooncake reader', () => {
  it('reads each block of a line, together, by one client', () => {
    const parser = mooncake.parser();
    const records = parser.parse(
      '{"timestamp": 987000, "input_length": 900, "output_length": 50, "hash_ids": [0, 55286]}',
    );
    expect(records).toEqual([
      { timeMs: 987_000, op: 'get', key: 'block/0', client: '0', joined: false },
      { timeMs: 987_000, op: 'get', key: 'block/55286', client: '0', joined: true },
    ]);
  });
});

describe('the Twitter reader', () => {
  it('reads gets, writes and deletes', () => {
    expect(parse(twitter, lines.twitterGet)).toMatchObject({
      op: 'get',
      key: 'q:q:1:8WTfjZU14ee',
      sizeBytes: 213,
      client: '4',
      missing: false,
    });
    expect(parse(twitter, lines.twitterAdd)).toMatchObject({ op: 'put', sizeBytes: 27 });
    expect(parse(twitter, lines.twitterDelete)).toMatchObject({ op: 'delete' });
    expect(parse(twitter, lines.twitterDelete)).not.toHaveProperty('sizeBytes');
    expect(parse(twitter, lines.twitterGet.replace('213', '0'))).toMatchObject({ op: 'get', missing: true });
  });
});

describe('the IBM reader', () => {
  it('reads operations with and without size and range', () => {
    expect(parse(ibmCos, lines.ibmPut)).toEqual({
      timeMs: 1_219_008,
      op: 'put',
      key: '8d4fcda3d675bac9',
      sizeBytes: 1056,
    });
    expect(parse(ibmCos, lines.ibmGet)).toMatchObject({ op: 'get', sizeBytes: 1168 });
    expect(parse(ibmCos, lines.ibmEmpty)).toMatchObject({ op: 'get', sizeBytes: 0 });
    expect(parse(ibmCos, '5 REST.DELETE.OBJECT 8d4f')).toEqual({ timeMs: 5, op: 'delete', key: '8d4f' });
    expect(parse(ibmCos, '5 REST.COPY.OBJECT 8d4f 10')).toMatchObject({ op: 'put' });
  });
});

describe('the MSR Cambridge reader', () => {
  it('reads times that no double holds', () => {
    expect(parse(msrCambridge, lines.msr)).toEqual({
      // 22 February 2007, 17:22:09.5514663 UTC.
      timeMs: 1_172_164_929_551.466,
      op: 'put',
      key: 'hm/0/9056014336',
      sizeBytes: 2048,
    });
  });
});

describe('the Wikimedia reader', () => {
  it('reads files of uploads and of text, with or without a header', () => {
    const image = { timeMs: 0, op: 'get', key: '-1679404160', sizeBytes: 17_635 };
    expect(parse(wikimedia, lines.wikiImage)).toEqual(image);
    expect(parse(wikimedia, lines.wikiImage.replace('png\t', ''))).toEqual(image);
    expect(
      parse(wikimedia, 'relative_unix\thashed_path_query\timage_type\tresponse_size\ttime_firstbyte'),
    ).toBeUndefined();
  });
});

/** A binary record from its bytes in hex. */
const record = (hex: string) => Buffer.from(hex.replaceAll(' ', ''), 'hex').toString('latin1');
const oracle = '6af75500 379b680200000000 001a0000 ffffffffffffffff';
const match = '3548ed69 00008728 00000c88 000060a0 00 42 01 60';

describe('the readers of binary records', () => {
  it('read oracleGeneral', () => {
    expect(parse(oracleGeneral, record(oracle))).toEqual({
      timeMs: 5_633_898_000,
      op: 'get',
      key: 'object/40409911',
      sizeBytes: 6656,
    });
  });

  it('read World Cup 98: a file, one that was not modified, one that was not found, and no request for a file', () => {
    const file = { timeMs: 893_971_817_000, op: 'get', key: 'object/3208', client: '34600', missing: false };
    expect(parse(worldCup98, record(match))).toEqual({ ...file, sizeBytes: 24_736 });
    expect(parse(worldCup98, record(match.replace(' 42 ', ' 4d ')))).toEqual({ ...file, op: 'head' });
    expect(parse(worldCup98, record(match.replace(' 42 ', ' 53 ')))).toEqual({ ...file, missing: true });
    expect(parse(worldCup98, record(match.replace(' 00 42 ', ' 06 42 ')))).toBeUndefined();
  });

  it('read a range of World Cup 98 at its own size, and no refused write', () => {
    expect(parse(worldCup98, record(match.replace(' 42 ', ' 48 ')))).toMatchObject({ rangeBytes: 24_736 });
    expect(parse(worldCup98, record(match.replace(' 00 42 ', ' 03 52 ')))).toBeUndefined();
  });
});

function csvParser(): LineParser {
  const parser = libCacheSimCsv.parser();
  parser.parse('version,time,op,size,lbn');
  return parser;
}

describe('a malformed line', () => {
  it.each<[LineParser, string, RegExp]>([
    [commonLog.parser(), ' "Python-urllib/2.7"', /field client: found .*accepted: client ident/],
    [commonLog.parser(), lines.clf.replace(/\[.*\]/, ''), /field time: missing; accepted: \[01\/Aug/],
    [commonLog.parser(), lines.clf.replace('Aug', 'Agu'), /field time: found "01\/Agu/],
    [commonLog.parser(), lines.clf.replace('00:00:01', '00:00:77'), /field time/],
    [commonLog.parser(), lines.clf.replace('01/Aug', '00/Aug'), /field time/],
    [commonLog.parser(), lines.clf.replaceAll('"', ''), /field request/],
    [
      commonLog.parser(),
      lines.clf.replace('200 1839', '20x 1839'),
      /field status: found "20x"; accepted: three digits/,
    ],
    [commonLog.parser(), lines.clf.replace('200 1839', ''), /field status: missing/],
    [commonLog.parser(), lines.clf.replace('1839', '18k'), /field bytes: found "18k"; accepted: a whole number or '-'/],
    [libCacheSimCsv.parser(), 'a,b,c', /field header: found "a,b,c"/],
    [csvParser(), '1,x,2a,512,42932745', /field time: found "x"; accepted: a whole number from 0/],
    [csvParser(), '1,5,99,512,42932745', /field op: found "99"; accepted: 08, 28/],
    [csvParser(), '1,5,2a,-3,42932745', /field size: found "-3"/],
    [csvParser(), '1,5,2a,512', /field object: missing/],
    [mooncake.parser(), '{"timestamp": 1', /field line: .*accepted: a JSON object/],
    [mooncake.parser(), '{"timestamp": "1", "hash_ids": []}', /field timestamp: found .*accepted: ms from the start/],
    [
      mooncake.parser(),
      '{"timestamp": 1, "hash_ids": [1, "b"]}',
      /field hash_ids: found .*accepted: an array of whole numbers/,
    ],
    [mooncake.parser(), '{"timestamp": 1}', /field hash_ids: missing/],
    [
      twitter.parser(),
      lines.twitterGet.replace('get', 'fetch'),
      /field operation: found "fetch"; accepted: get, gets, set/,
    ],
    [twitter.parser(), lines.twitterGet.replace('213', '2.5'), /field value size: found "2.5"/],
    [twitter.parser(), '0,key,3', /field value size: missing/],
    [twitter.parser(), `${lines.twitterGet},9`, /field line: .*accepted: 7 fields at most: time, key, key size/],
    [ibmCos.parser(), lines.ibmGet.replace('GET', 'PATCH'), /field operation: found "REST.PATCH.OBJECT"/],
    [ibmCos.parser(), lines.ibmGet.replace('1168', 'big'), /field size: found "big"/],
    [ibmCos.parser(), '5 REST.GET.OBJECT', /field object: missing/],
    [ibmCos.parser(), `${lines.ibmPut} 0`, /field last byte: missing/],
    [msrCambridge.parser(), lines.msr.replace('128', ''), /field time: found "166385295514663"; accepted: 18 digits/],
    [msrCambridge.parser(), lines.msr.replace('Write', 'Trim'), /field type: found "Trim"; accepted: Read, Write/],
    [msrCambridge.parser(), lines.msr.replace(',2833', ''), /field response time: missing/],
    [wikimedia.parser(), lines.wikiImage.replace('-1679404160', 'x'), /field hash: found "x"/],
    [wikimedia.parser(), '0\t5\t7', /field time to first byte: missing/],
    [
      oracleGeneral.parser(),
      record(oracle.replace('ffffffffffffffff', '0000000000000000')),
      /field next request: found "0"/,
    ],
    [
      worldCup98.parser(),
      record(match.replace('3548', '0048')),
      /field time: found "\d+"; accepted: seconds from 1970/,
    ],
    [worldCup98.parser(), record(match.replace(' 00 42 ', ' 77 42 ')), /field method: found "119"; accepted: 0 to 8/],
  ])('is refused by field (%#)', (parser, line, message) => {
    expect(() => parser.parse(line)).toThrow(message);
  });
});

it('every format has a unique name', () => {
  expect(new Set(traceFormats.map((format) => format.name)).size).toBe(traceFormats.length);
});
