import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { HOME } from '../../../installation.ts';
import { folderForTest } from '../../../testdata/folders.ts';
import { openTraffic } from '../../../traffic/open.ts';
import { loadScenario } from '../load.ts';
import { parseOverride } from './override.ts';

async function open(...sets: string[]) {
  const { traffic, duration } = (await loadScenario(HOME, 'node-loss', sets.map(parseOverride))).scenario;
  return openTraffic(traffic, { durationMs: duration });
}

const nested = (levels: number) => '['.repeat(levels) + ']'.repeat(levels);
const variants = (count: number) => `variants=${JSON.stringify({ ...Array(count).fill({}) })}`;

it.each([
  ['cluster.data.count: found 1000000000; accepted: at most 50000', ['cluster.data.count=1e9']],
  ['variants.big: cluster.gateways.count: found 10001', ['variants.big={"set":{"cluster.gateways.count":10001}}']],
  ['cluster.data.cpu.cores: found 1025', ['cluster.data.cpu.cores=1025']],
  ['traffic.sizes.bytes: found "6TiB"', ['traffic.sizes={"kind":"fixed","bytes":"6TiB"}']],
  ['found 51; accepted: 2 to 50 values', [`sweep={"traffic.rate":[${Array(51).fill(1)}]}`]],
  ['faults.0.writes: found 1000000000', ['faults=[{"kind":"misdirected-write","writes":1e9}]']],
  ['draws: found 1000000000', ['cluster.rebalancer={"name":"power-of-two","options":{"draws":1e9}}']],
  ['seeds: found 1000000000', ['seeds=1e9']],
  ['variants: found 2001; accepted: at most 2000', [variants(2_001)]],
  ['variants × values of the sweep: found 3000', [variants(1_000), 'sweep={"traffic.rate":[1,2,3]}']],
  ['cluster.data.count: found 50001', ['sweep={"cluster.data.count":[9,50001]}']],
  ['duration: found "4000d"; accepted: at most 10 years', ['duration=4000d']],
  ['traffic.loads.a.keys.count: found 1000000000 keys', ['traffic={"loads":{"a":{"rate":1,"keys":{"count":1e9}}}}']],
  ['a rate of 1000000000; accepted: a rate of at most 10000000', ['traffic.rate=1e9', 'traffic.hottestKeyFactor=2']],
  ['at most 5000000000 requests', ['duration=1000d']],
  ['more than 100 levels', [`faults=${nested(20_000)}`]],
  ['more than 100 levels', [`${'a.'.repeat(20_000)}a=1`]],
])('refuses with "%s"', async (message, sets) => {
  await expect(open(...sets)).rejects.toThrow(message);
});

it.each([
  ['is nested deeply', `faults: ${nested(20_000)}`],
  ['nests deeply through an alias', `a: &a ${nested(60)}\nfaults: ${'['.repeat(60)}*a${']'.repeat(60)}`],
])('refuses a file that %s', async (_, text) => {
  const folder = folderForTest();
  writeFileSync(join(folder, 'deep.yaml'), text);
  await expect(loadScenario(folder, 'deep.yaml', [])).rejects.toThrow('more than 100 levels');
});

const daily = { at: 0, every: '1d' };
const growth = { kind: 'add-nodes', count: 20_000 };
const restart = { kind: 'crash', target: 'data-1', duration: '1m', ...daily };

it.each([
  ['faults.0.count: found 20000, 1000 times within `duration` (every: 1d)', [{ ...growth, ...daily }]],
  ['faults.1.count: found 49980, which makes 500', [20, 49_980].map((count) => ({ ...growth, count }))],
  ['faults: found 101 faults with `every`, which strike 101000 times', Array(101).fill(restart)],
  ['which makes 1001000 named targets', [{ ...restart, target: Array(1_001).fill('data-1') }]],
  [
    'faults.0.writes: found 20000, 1000 times',
    [{ ...daily, kind: 'misdirected-write', target: 'data-1', writes: 20_000 }],
  ],
  ['faults.0: found downMs: 1 and upMs: 1, which makes 30000000', [{ ...restart, kind: 'flap', downMs: 1, upMs: 1 }]],
  ['found everyMs: 1000, which makes 86400000 cycles', [{ kind: 'drifting-space', target: 'data-1', at: 0 }]],
])('refuses faults that multiply, with the one line "%s"', async (message, faults) => {
  const sets = ['duration=1000d', `faults=${JSON.stringify(faults.map((fault) => ({ at: 0, ...fault })))}`];
  const lines = await loadScenario(HOME, 'node-loss', sets.map(parseOverride)).then(
    () => [],
    (error: Error) => error.message.split('\n'),
  );
  expect(lines).toEqual([expect.stringContaining(message)]);
});

it('counts the repeats in a long run, for as long as a variant lasts', async () => {
  const faults = `faults=${JSON.stringify([{ ...growth, ...daily, count: 100 }])}`;
  const sets = ['cluster.stored=1e9', 'duration=2d', faults, 'variants.a={"duration":"1000d"}'];
  await expect(open(...sets)).rejects.toThrow('variants.a: faults.0.count: found 100, 1000 times');
});

it('allows large runs, and a closed loop that could never reach its highest rate', async () => {
  expect((await open('cluster.data.count=20000', 'duration=30d')).expectedRequests).toBeGreaterThan(1e8);
  const arrivals = { kind: 'closed-loop', users: 100_000, thinkTime: 1 };
  expect((await open(`traffic=${JSON.stringify({ arrivals, keys: { count: 10 } })}`)).isClosed).toBe(true);
});
