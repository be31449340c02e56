import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { mockLog } from '../../studies/backends/testdata/mock-log.ts';
import { evenkeel } from '../../testdata/command-line.ts';
import { folderForTest } from '../../testdata/folders.ts';
import { traceFormats } from '../readers/registry.ts';
import { LOGGED_GETS } from '../readers/testdata/server-logs.ts';
import { scanTrace } from './scan-trace.ts';

/** Too short and too plain for any rule on credentials, so it stays out only if nothing quotes its field. */
const MARKER = 'plantedword';
const TIME = '2024-05-13T08:15:00Z';
const json = (fields: object) => JSON.stringify(fields);

const k6 = (metric: string, url: string) =>
  json({ metric, type: 'Point', data: { time: TIME, value: 4, tags: { method: 'GET', url, status: '200', a: 'b' } } });

/** Each log ends with its requests, from the given line on. */
const LOGS: (readonly [format: string, lines: readonly string[], firstRequest: number])[] = [
  ...LOGGED_GETS.map(([, format, lines]) => [format, lines, lines.length - 1] as const),
  ['libcachesim-csv', ['version,time,op,size,lbn', '1,5633898,2a,512,42932745'], 1],
  ['mooncake', [json({ timestamp: 9, input_length: 900, output_length: 50, hash_ids: [0, 5] })], 0],
  ['twitter', ['0,q:q:1:8WT,17,213,4,get,0'], 0],
  ['ibm-cos', ['1219008 REST.PUT.OBJECT 8d4fcda3d675bac9 1056'], 0],
  ['msr-cambridge', ['128166385295514663,hm,0,Write,9056014336,2048,2833'], 0],
  ['wikimedia', ['0\t-1679404160\tpng\t17635\t2.09E-4'], 0],
  ['wikimedia-2016', ['123\t?w=1\timage/jpeg\t77\tcp1066 hit/6, cp3043 miss'], 0],
  ['wikibench', ['929840853 1190146243.326 http://a.org/b save'], 0],
  ['alibaba-block', ['419,W,8792731648,16384,1577808144360767'], 0],
  ['tencent-cbs', ['1538323200,12910952,128,0,1063'], 0],
  ['k5cloud', ['1157,3.828359000,W,7155568640,4096'], 0],
  ['disksim', ['11413000 0 657728 16 0'], 0],
  ['arc', ['96 3 0 1'], 0],
  ['identities', ['96'], 0],
  ['meta-cache', ['op_time,key,key_size,op,op_count,size,usecase', '5,k,9,GET,1,70,u'], 1],
  [
    'tectonic',
    ['op_time,block_id,io_size,op_name,rs_shard_id,op_count,user_name', '5,b,70,getChunkData.Permanent,1,1,u'],
    1,
  ],
  ['azure-blob', ['Timestamp,AnonFunctionInvocationId,AnonBlobName,BlobBytes,Read,Write', '5,i,b,30,True,False'], 1],
  [
    'docker-registry',
    [
      json({
        'http.request.method': 'GET',
        'http.request.uri': 'v2/a/b/manifests/c',
        'http.response.status': 200,
        timestamp: TIME,
        id: 'x',
      }),
    ],
    0,
  ],
  ['swim', ['job0\t9\t9\t70\t0\t0\tin\tout\trest'], 0],
  [
    'evenkeel',
    [
      json({
        server: 'evenkeel',
        time: TIME,
        client: 'c',
        operation: 'GetObject',
        bucket: 'b',
        key: 'k',
        status: 200,
        error: 'e',
      }),
    ],
    0,
  ],
  [
    'jmeter',
    [
      'timeStamp,elapsed,label,responseCode,responseMessage,threadName,failureMessage,bytes,URL',
      '1715588100000,5,page,200,OK,Users,none,900,https://h/a',
      '1715588100000,5,visit,200,OK,Users,none,900,null',
    ],
    1,
  ],
  [
    'vegeta',
    [
      json({
        attack: 'a',
        seq: 0,
        timestamp: TIME,
        latency: 4e7,
        code: 200,
        bytes_out: 0,
        bytes_in: 9,
        error: 'e',
        body: 'b',
        method: 'GET',
        url: 'https://h/a',
        headers: { Cookie: ['c'] },
      }),
    ],
    0,
  ],
  ['k6', [k6('http_req_duration', 'https://h/a'), k6('http_req_duration', 'name')], 0],
  ['table', ['time,key,client,note', '1,a,c,n'], 1],
  ['json-lines', [json({ time: 1, key: 'a', client: 'c', note: 'n' })], 0],
];

/** A word of a line, unless it is the name of a field. */
const VALUE = /[\w.@/-]+(?![\w.@/-]|":|=)/g;

/**
 * Puts the marker in every field, in added fields, and in a line of its own, as far as the log stays readable. The
 * key and the operation must not change, so their fields stay as they are.
 */
async function plant(file: string, format: string, original: readonly string[], firstRequest: number) {
  const read = async (lines: readonly string[]) => {
    writeFileSync(file, `${lines.join('\n')}\n`);
    const requests: string[] = [];
    await scanTrace(file, { format }, ({ op, key }) => requests.push(`${op} ${key}`));
    return requests.join();
  };
  const wanted = await read(original);
  let lines = original;
  const keepIfReadable = async (changed: readonly string[]) => {
    if ((await read(changed).catch(() => '')) === wanted) lines = changed;
  };
  for (const [at, text] of [...original.entries()].slice(firstRequest)) {
    const edit = (change: (line: string) => string) => keepIfReadable(lines.with(at, change(lines[at] ?? '')));
    for (const { index, 0: word } of [...text.matchAll(VALUE)].reverse())
      await edit((line) => line.slice(0, index) + MARKER + line.slice(index + word.length));
    for (const added of [`"Basic ${MARKER}"`, `"${MARKER}=="`, `cookie=${MARKER}`])
      await edit((line) => `${line} ${added}`);
    await edit((line) => line.replace(/}$/, `,"headers":{"Authorization":"${MARKER}"}}`));
  }
  await keepIfReadable([...lines, `the password is ${MARKER}`]);
  return lines;
}

/** All text in a folder's files, including what is packed in a file or in a page. */
function textIn(folder: string): string {
  const unpacked = (bytes: Buffer) => (bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes) : bytes).toString();
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => unpacked(readFileSync(join(entry.parentPath, entry.name))))
    .flatMap((text) => [
      text,
      ...(text.match(/H4sI[\w+/]+=*/g) ?? []).map((part) => unpacked(Buffer.from(part, 'base64'))),
    ])
    .join('\n');
}

/** Runs commands that must succeed, and returns whether anything that they print or write has the marker. */
async function leaks(commands: (out: string) => string[][]): Promise<boolean> {
  const out = folderForTest();
  let said = '';
  for (const words of commands(out)) {
    const { code, stdout, stderr } = await evenkeel(...words);
    expect(code, stderr).toBe(0);
    said += stdout + stderr;
  }
  return (said + textIn(out)).includes(MARKER);
}

const outputs = (out: string) => ['--jobs', '1', '--verbose', '--out', join(out, 'out'), '--cache', join(out, 'cache')];

async function leaksFromReplay(lines: readonly string[], format: string, firstRequest: number): Promise<boolean> {
  const folder = folderForTest();
  const log = join(folder, 'log');
  const scenario = join(folder, 'small.yaml');
  const repeated = Array.from({ length: 20 }, () => lines.slice(firstRequest)).flat();
  writeFileSync(log, `${[...lines.slice(0, firstRequest), ...repeated].join('\n')}\n`);
  writeFileSync(scenario, 'duration: 2s\ncluster: { data: { count: 3 }, partitions: 4 }\n');
  const as = ['--format', format];
  return leaks((out) => [
    ['run', scenario, '--trace', log, ...as, '--rate', '50', '--no-causes', ...outputs(out)],
    ['trace', 'describe', log, ...as],
    ['trace', 'describe', log, ...as, '--json'],
    ['trace', 'profile', log, ...as, '--out', join(out, 'profile.json')],
  ]);
}

it('has a log in every format of text', () => {
  const names = traceFormats.filter(({ recordBytes }) => recordBytes === undefined).map(({ name }) => name);
  expect([...new Set(LOGS.map(([format]) => format))].sort()).toEqual(names.sort());
});

it('finds the marker if it is part of a key', async () => {
  expect(await leaksFromReplay(['time,key', `1,${MARKER}`], 'table', 1)).toBe(true);
});

it.each(LOGS)('keeps the other fields of %s out of `run` and `trace` (%#)', async (format, lines, firstRequest) => {
  const planted = await plant(join(folderForTest(), 'log'), format, lines, firstRequest);
  expect(await leaksFromReplay(planted, format, firstRequest), planted.join('\n')).toBe(false);
});

it('keeps the other fields out of `compare backends`', async () => {
  const log = join(folderForTest(), 'log');
  const lines = mockLog({ slowFactor: 4 })
    .replaceAll(' - - [', ` ${MARKER} ${MARKER} [`)
    .replaceAll('"-" "-"', `"${MARKER}" "${MARKER}"`)
    .replaceAll('\n', ` "Basic ${MARKER}" cookie=${MARKER}\n`);
  writeFileSync(log, `${lines}the password is ${MARKER}\n`);
  const saved = (out: string) => ['--save', join(out, 'fit.yaml'), '--markdown', join(out, 'summary.md')];
  const words = ['compare', 'backends', '--trace', log, '--variants', 'least_conn', '--seeds', '1'];
  expect(await leaks((out) => [[...words, ...outputs(out), ...saved(out)]])).toBe(false);
});
