import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { mapValues } from '../base/collections.ts';
import { judgeRun } from '../record/schema.ts';
import { folderForFile } from '../testdata/folders.ts';
import { overrides } from './scenario/file/override.ts';
import { loadScenario, resolveVariant } from './scenario/load.ts';
import { runTrial } from './trial.ts';

const root = folderForFile();
const write = (name: string, lines: readonly string[]) => writeFileSync(join(root, name), lines.join('\n'));

let files = 0;
/** For each objective, its verdict, or why it is open. */
async function verdictsOf(scenario: object, settings: object = {}) {
  const file = `s${files++}.json`;
  write(file, [JSON.stringify(scenario)]);
  const loaded = await loadScenario(root, file, overrides('--set', settings));
  const [name = ''] = Object.keys(loaded.scenario.variants);
  const record = await runTrial({ root, variant: resolveVariant(loaded, name), seed: 1, command: '' });
  return mapValues(Object.fromEntries(record.scenario.slo.map((slo) => [slo.figure, slo])), (slo) => {
    const verdict = judgeRun(record, slo);
    return verdict === 'not-judged' ? record.figures[slo.figure]?.notPlayed : verdict;
  });
}

const ENGINES = [
  ['an ordinary run', {}],
  ['a long run', { stored: '30GB' }],
] as const;

it.each(ENGINES)('meets no objective on sizes that the log lacks, in %s', async (_, stored) => {
  const logOf = (unsized: number) =>
    Array.from({ length: 400 }, (_, i) => `${i / 100},k${i % 200},${i % 200 < unsized ? '' : 4_096}`);
  write('some.csv', ['time,key,size', ...logOf(10)]);
  write('one.csv', ['time,key,size', ...logOf(1)]);
  const scenario = (traffic: object) => ({
    duration: '4s',
    cluster: { data: { count: 3 }, partitions: 8, ...stored },
    traffic,
    slo: { getP99Ms: '1s', getP50Ms: '1ms' },
  });
  expect(await verdictsOf(scenario({ trace: 'some.csv' }))).toEqual({ getP99Ms: 'sizes-assumed', getP50Ms: 'missed' });
  expect(await verdictsOf(scenario({ trace: 'some.csv', unknownSize: '4KiB' }))).toMatchObject({ getP99Ms: 'met' });
  expect(await verdictsOf(scenario({ trace: 'one.csv' }))).toMatchObject({ getP99Ms: 'met' });
});

it('counts the unknown sizes of gets and of puts apart, and fewer for a higher percentile', async () => {
  const logOf = (op: string) =>
    Array.from({ length: 4_000 }, (_, i) => `${i / 1_000},${i % 200 === 0 ? `${op},u,` : `get,k${i % 200},4096`}`);
  write('puts.csv', ['time,op,key,size', ...logOf('put')]);
  write('gets.csv', ['time,op,key,size', ...logOf('get')]);
  const scenario = { duration: '4s', cluster: { data: { count: 9 } }, slo: { getP99Ms: '9s', getP999Ms: '9s' } };
  const verdictsOn = (trace: string) => verdictsOf({ ...scenario, traffic: { trace } });
  expect(await verdictsOn('puts.csv')).toEqual({ getP99Ms: 'sizes-assumed', getP999Ms: 'sizes-assumed' });
  expect(await verdictsOn('gets.csv')).toEqual({ getP99Ms: 'met', getP999Ms: 'sizes-assumed' });
});

it('takes neither a redirect nor a missing object for one of unknown size', async () => {
  const statusOf = (i: number) => (i % 10 === 0 ? '302,' : i % 10 === 1 ? '404,' : '200,4096');
  const lines = Array.from({ length: 400 }, (_, i) => `${i / 100},/k${i % 200},${statusOf(i)}`);
  write('web.csv', ['time,url,status,size', ...lines]);
  const scenario = { duration: '4s', cluster: { data: { count: 3 } }, traffic: { trace: 'web.csv' } };
  expect(await verdictsOf({ ...scenario, slo: { getP99Ms: '1s' } })).toEqual({ getP99Ms: 'met' });
});

it('meets no limit on fill if the scenario’s volume replaces that of another cluster’s listing', async () => {
  write('disks.csv', ['name,host,capacity,used', ...[1, 2, 3, 4].map((i) => `d${i},h${i},100GB,85%`)]);
  const scenario = {
    duration: '4s',
    cluster: { data: { count: 4 }, stored: '60%' },
    traffic: { rate: 50 },
    slo: { fullestDisk: '80%', getP99Ms: '1s' },
  };
  const listed = { 'cluster.import': 'disks.csv' };
  expect(await verdictsOf(scenario, listed)).toEqual({ fullestDisk: 'used-bytes-replaced', getP99Ms: 'met' });
  expect(await verdictsOf(scenario, { ...listed, 'cluster.stored': 'imported' })).toMatchObject({
    fullestDisk: 'missed',
  });
  expect(await verdictsOf(scenario, { ...listed, 'cluster.stored': '60%' })).toMatchObject({ fullestDisk: 'met' });
  const variants = { own: { set: { 'cluster.stored': '50%' } } };
  expect(await verdictsOf({ ...scenario, variants }, listed)).toMatchObject({ fullestDisk: 'met' });
});

it.each(ENGINES)('meets no objective on outages that are lighter than the log’s, in %s', async (_, stored) => {
  write('foreign.csv', ['node,start,end', 'ceph-07,1000,2000']);
  write('partly.csv', ['node,start,end', 'host-1,1000,2000', 'ceph-07,1500,2000']);
  const verdictOf = async (disksPerHost: number, log: object) => {
    const cluster = { data: { hosts: 4, disksPerHost }, partitions: 8, ...stored };
    const faults = [{ kind: 'failure-log', at: '1s', ...log }];
    const traffic = { rate: 50, keys: { count: 50 } };
    return (await verdictsOf({ duration: '4s', cluster, traffic, faults, slo: { getP50Ms: '1s' } }))['getP50Ms'];
  };
  expect(await verdictOf(2, { file: 'foreign.csv' })).toBe('disks-stand-in');
  expect(await verdictOf(2, { file: 'partly.csv' })).toBe('outages-of-unknown-nodes');
  expect(await verdictOf(1, { file: 'foreign.csv' })).toBe('met');
  expect(await verdictOf(2, { file: 'foreign.csv', nodes: ['host-2'] })).toBe('met');
});
