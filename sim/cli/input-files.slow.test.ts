import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { evenkeel, shell } from '../testdata/command-line.ts';
import { folderForFile } from '../testdata/folders.ts';

const folder = folderForFile();
const rows = (count: number, row: (i: number) => string) => Array.from({ length: count }, (_, i) => row(i)).join('\n');

/** Saves a text with one byte for each character, as Windows-1252 does. */
function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text, 'latin1');
  return join(folder, name);
}

const SCENARIO = 'name: s\nduration: 2s\ncluster: { data: { count: 4 } }\ntraffic: { rate: 50 }\n';
const DISKS = `used,name,host,capacity\n${rows(6, (i) => `${100 + i}GB,d${i},h${i},4TB`)}`;
const requests = (keys: number) =>
  `time,op,key,size\n${rows(40, (i) => `2026-05-13T08:15:${10 + i}Z,get,k${i % keys},2048`)}\n`;

describe('a pipe', () => {
  /** Runs a scenario, and returns the fingerprints of its trials. `wrap` turns a file's path into an argument. */
  async function fingerprints(wrap: (path: string) => string, log: string) {
    const temporary = join(folder, 'temporary');
    mkdirSync(temporary, { recursive: true });
    const inputs = [
      wrap(file('s.yaml', SCENARIO)),
      `--trace ${wrap(file('requests.csv', log))} --from 08:15:20`,
      `--machine ${wrap(file('machine.yaml', 'data: { disk: ssd }'))}`,
      `--cluster ${wrap(file('disks.csv', DISKS))}`,
    ];
    const options = `--seeds 2 --jobs 2 --quiet --cache ${folder}/cache --out ${folder}/out`;
    const run = `node sim/cli/start.mjs run ${inputs.join(' ')} ${options}`;
    expect(await shell(`TMPDIR=${temporary} bash -c '${run}'`)).toMatchObject({ code: 0 });
    expect(readdirSync(temporary).filter((name) => name.startsWith('evenkeel-'))).toEqual([]);
    const record = (seed: number) => JSON.parse(readFileSync(`${folder}/out/s/default-seed-${seed}.json`, 'utf8'));
    return [1, 2].map((seed) => record(seed).fingerprint ?? expect.unreachable());
  }

  it('gives the trials of the same file, and never the cached trials of other content', { tags: 'full' }, async () => {
    const piped = (path: string) => `<(cat ${path})`;
    const first = await fingerprints(piped, requests(7));
    expect(first).toEqual(await fingerprints(String, requests(7)));
    expect(await fingerprints(piped, requests(3))).not.toEqual(first);
  });

  it('may be gzipped standard input', async () => {
    const log = file('requests.csv', requests(7));
    const { stdout } = await shell(`gzip < ${log} | node sim/cli/start.mjs trace describe /dev/stdin`);
    expect(stdout).toContain('40 requests');
  });

  it('that never ends is refused where a table is expected', async () => {
    const { code, stderr } = await shell('yes | node sim/cli/start.mjs what-if --cluster /dev/stdin --drain d2');
    expect([code, stderr]).toEqual([2, expect.stringContaining('is larger than 256 MiB')]);
  });
});

describe('bytes that are not UTF-8', () => {
  const web = (path: string, agent: string) =>
    rows(
      6,
      (i) =>
        `192.0.2.1 - - [13/May/2026:08:15:0${i} +0000] "GET /${i === 2 ? path : 'a'} HTTP/1.1" 200 5 "-" "${agent}"`,
    );
  const cassandra = (rack: string) =>
    `Datacenter: dc1\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving\n--  Address  Load  Tokens  Owns  Host ID  Rack\n${rows(4, (i) => `UN  10.0.0.${i}  1 GiB  16  ?  00000000-0000-0000-0000-00000000000${i}  ${rack}`)}`;
  const describeLog = ['trace', 'describe'];
  const run = ['run', '--seeds', '1', '--out', join(folder, 'runs')];
  const withCluster = [...run, file('plain.yaml', SCENARIO), '--cluster'];
  const withOutages = [...run, join(folder, 'plain.yaml'), '--failures'];
  const OUTAGE = 'h1,2024-01-01 10:00,5';

  it.each([
    ['a key of a log', describeLog, web('pr\xe9', 'curl'), 'line 3: found "/pr�"'],
    ['a title of a log', describeLog, 'time,key,latency_\xb5s\n1,a,5\n2,b,6', 'line 1: found "latency_�s"'],
    ['a time of a log', describeLog, 'time,key\n2026-05-13 08:15,a\n13. M\xe4rz,b\n', 'found "13. M�rz"'],
    ['a size of a log', describeLog, 'time,key,size\n1,a,5\n2,b,1\xa0024\n', 'line 3: field size: found "1�024"'],
    ['a host of a table', withCluster, DISKS.replace('h1', 'h\xe4'), ':3: found "h�"'],
    ['a rack of a listing', withCluster, cassandra('s\xfcd'), ':5: found "s�d"'],
    ['a title of a table', withOutages, `node,start,duration (\xb5s)\n${OUTAGE}`, ':1: found "duration (�s)"'],
    ['a value of a scenario', run, `${SCENARIO}question: Gr\xf6\xdfer?`, ':5:11: found "Gr��er?"'],
  ])('are refused in %s', async (_where, words, text, message) => {
    const { code, stderr } = await evenkeel(...words, file(words === run ? 'bad.yaml' : 'bad.txt', text));
    expect(stderr.replace(/\s+/g, ' ')).toContain(`${message}, which is not UTF-8; save the file as UTF-8`);
    expect(code).toBe(2);
  });

  it.each([
    ['a user agent', describeLog, web('b', 'Caf\xe9')],
    ['an unused column', withCluster, DISKS.replace('capacity', 'capacity,Gr\xf6\xdfe').replaceAll('4TB', '4TB,\xe4')],
    ['a comment of a scenario', run, `# Gr\xf6\xdfe\n${SCENARIO}`],
  ])('are ignored in %s', async (_where, words, text) => {
    expect(await evenkeel(...words, file(words === run ? 'good.yaml' : 'good.txt', text))).toMatchObject({ code: 0 });
  });
});
