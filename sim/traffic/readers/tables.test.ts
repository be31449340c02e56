import { describe, expect, it } from 'vitest';
import { arc } from './arc.ts';
import { azureBlob } from './azure-blob.ts';
import { alibabaBlock, diskSim, k5Cloud, tencentCbs } from './block-devices.ts';
import { dockerRegistry } from './docker-registry.ts';
import type { TraceFormat } from './format.ts';
import { vscsi2 } from './libcachesim.ts';
import { metaCache } from './meta.ts';
import { formatOf, unknownFormat } from './registry.ts';
import { wikiBench, wikimedia2016 } from './wikimedia.ts';

/** Records of the last of some lines. */
function read(format: TraceFormat, ...lines: readonly string[]) {
  const parser = format.parser();
  return lines.map((line) => parser.parse(line)).at(-1);
}

const upload = (method: string, uri: string, written = 0) =>
  `{"http.request.method":"${method}","http.request.uri":"${uri}","http.response.status":200,"http.response.written":${written},"timestamp":"2017-06-20T00:00:02.814Z"}`;

describe('a line of a public trace', () => {
  it.each([
    [alibabaBlock, '419,W,8792731648,16384,1577808144360767', 'put', '419/8792731648', 16_384, 1_577_808_144_360.767],
    // Sectors; 0 is a read for one and a write for the other.
    [tencentCbs, '1538323200,12910952,128,0,1063', 'get', '1063/6610407424', 65_536, 1_538_323_200_000],
    [diskSim, '11413000 0 657728 16 0', 'put', '0/336756736', 8_192, 11.413],
    // DiskSim itself has ms with a fraction.
    [diskSim, '11.413000 0 657728 16 0', 'put', '0/336756736', 8_192, 11.413],
    [k5Cloud, '1157,3.828359000,W,7155568640,4096', 'put', '1157/7155568640', 4_096, 3_828.359],
    [wikimedia2016, '123\t?w=1\timage/jpeg\t77\tcp1066 hit/6, cp3043 miss', 'get', '123?w=1', 77, 0],
  ] as const)('of $name is a request', (format, line, op, key, sizeBytes, timeMs) => {
    expect(formatOf([line])?.name).toBe(format.name);
    const [record] = read(formatOf([line]) ?? format, line) ?? [];
    expect(record).toMatchObject({ op, key, sizeBytes });
    expect(record?.timeMs).toBeCloseTo(timeMs, 3);
  });

  it('of ARC reads a run of blocks together', () => {
    const records = read(arc, '1 1 0 0', '96 3 0 1') ?? [];
    expect(records.map(({ key, joined, timeMs }) => [key, joined, timeMs])).toEqual([
      ['block/96', false, 1],
      ['block/97', true, 1],
      ['block/98', true, 1],
    ]);
  });

  it('is not taken for one of ARC because it holds four numbers', () => {
    expect(formatOf(['96 3 0 1', '99 1 0 2'])?.name).toBe('arc');
    expect(formatOf(['1715601600 1001 4096 0', '1715601601 1002 5000 1'])).toBeUndefined();
  });

  it("of Meta's cache stands for so many requests, by columns in any order", () => {
    const records = read(metaCache, 'op_count,size,key,op,op_time', '3,0,k,GET_LEASE,5') ?? [];
    expect(records).toEqual(Array(3).fill({ timeMs: 5_000, op: 'get', key: 'k', missing: true }));
  });

  it('of WikiBench is a put where the page was saved', () => {
    expect(read(wikiBench, '929840853 1190146243.326 http://a.org/b save')).toEqual([
      { timeMs: 1_190_146_243_326, op: 'put', key: 'a.org/b' },
    ]);
  });

  it("of Azure's blobs may read and write", () => {
    const header = 'Timestamp,AnonFunctionInvocationId,AnonBlobName,BlobBytes,Read,Write';
    expect(read(azureBlob, header, '5,i,b,30.0,True,True')?.map(({ op }) => op)).toEqual(['get', 'put']);
    expect(read(azureBlob, header, '5,i,b,,True,False')).toEqual([{ timeMs: 5, key: 'b', client: 'i', op: 'get' }]);
  });

  it("of Docker's registry counts if it is about a layer or a manifest", () => {
    expect(read(dockerRegistry, upload('PUT', 'v2/a/b/manifests/c'))).toEqual([
      { timeMs: 1_497_916_802_814, op: 'put', key: 'v2/a/b/manifests/c', missing: false },
    ]);
    expect(read(dockerRegistry, upload('PATCH', 'v2/a/b/blobs/uploads/c'))).toEqual([]);
    // A layer is put when its upload ends.
    expect(read(dockerRegistry, upload('PUT', 'v2/a/b/blobs/uploads/c', 70))).toMatchObject([
      { op: 'put', key: 'v2/a/b/blobs/uploads/c', sizeBytes: 70 },
    ]);
  });

  it('of vscsiStats 2 is a record of 40 bytes', () => {
    const record = Buffer.alloc(40);
    record.writeUInt16LE(0x28, 0);
    record.writeUInt8(2, 3);
    record.writeUInt32LE(512, 8);
    record.writeBigUInt64LE(77n, 16);
    record.writeBigUInt64LE(2_500n, 24);
    expect(read(vscsi2, record.toString('latin1'))).toEqual([
      { timeMs: 2.5, op: 'get', key: 'block/77', sizeBytes: 512 },
    ]);
  });

  it.each<[TraceFormat, string, string]>([
    [tencentCbs, '1538323200,12910952,128,2,1063', 'field type: found "2"; accepted: 0, 1'],
    [k5Cloud, '1157,soon,W,7155568640,4096', 'field time: found "soon"; accepted: a number from 0'],
    [arc, '96 1 0', 'field request: missing; accepted: a whole number from 0'],
    [metaCache, 'a,b', 'names of columns, op_time and key and op and op_count and size among them'],
    [dockerRegistry, '{"http.request.uri":"v2"}', 'field timestamp: missing; accepted: a time such as'],
  ])('of $name is refused by field', (format, line, complaint) => {
    expect(() => read(format, line)).toThrow(complaint);
  });
});

it.each([
  [['time,size,op', '0,5,get'], /its header has no column key \(or object, url\)/],
  [['{"key":"a","size":5}'], /its header has no column time/],
  [['1715601600 1001 4096 0'], /names them, such as time,key,size,op/],
  [['2024-05-13T08:15:00.123 [200 OK] s3.GetObject h:9000/a/b 192.0.2.7 1.2ms'], /again with --json/],
  [['some words'], /fit no known format; accepted: .*log_format/],
])('the error for an unknown format says what is missing (%#)', (lines, complaint) => {
  expect(formatOf(lines)).toBeUndefined();
  expect(unknownFormat(lines)).toMatch(complaint);
});
