import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { folderForTest } from '../../../testdata/folders.ts';
import { loadScenario } from '../load.ts';
import { parseOverride } from './override.ts';
import { settingText } from './set-path.ts';

const BASE = { duration: '20s', cluster: { data: { count: 3 } }, traffic: { rate: 50 } };
const crash = (times: object) => ({ faults: [{ kind: 'crash', target: 'data-2', ...times }] });

function load(scenario: object, sets: string[] = [], name = 'times.yaml') {
  const folder = folderForTest();
  const text = name.endsWith('.mjs') ? `export default ${JSON.stringify(scenario)};` : stringify(scenario);
  writeFileSync(join(folder, name), text);
  return loadScenario(folder, name, sets.map(parseOverride));
}

describe('a time without a unit, beside a duration with one', () => {
  const step = { kind: 'step', rateFactor: 2, at: '1s' };
  it.each([
    ['faults.0.at', crash({ at: 5 })],
    ['faults.0.duration', crash({ at: '5s', duration: 5 })],
    ['faults.0.every', crash({ at: '1s', duration: '1s', every: 5 })],
    ['traffic.phases.0.duration', { traffic: { phases: [{ ...step, duration: 5 }] } }],
    ['traffic.loads.a.phases.0.at', { traffic: { loads: { a: { phases: [{ ...step, at: 5 }] } } } }],
    ['variants.a.faults.0.at', { variants: { a: crash({ at: 5 }) } }],
    ['variants.a.set.faults.0.at', { ...crash({ at: '1s' }), variants: { a: { set: { 'faults.0.at': 5 } } } }],
    ['sweep.faults.0.at.1', { ...crash({ at: '1s' }), sweep: { 'faults.0.at': ['1s', 5] } }],
  ])('is refused at %s', async (path, part) => {
    await expect(load({ ...BASE, ...part })).rejects.toThrow(`${path}: found 5; accepted: a time with its unit`);
  });

  it('is refused in --set, also for a module', async () => {
    const loading = load({ ...BASE, ...crash({ at: 1_000 }) }, ['faults.0.at=5'], 'times.mjs');
    await expect(loading).rejects.toThrow(/--set: faults.0.at: found 5; .* 5s or 5ms$/);
  });

  it('is refused in a file that gets its duration from --set', async () => {
    const loading = load({ ...BASE, duration: undefined, ...crash({ at: 5 }) }, ['duration=20s']);
    await expect(loading).rejects.toThrow('faults.0.at: found 5');
  });

  it('is accepted as zero, in a field that ends in Ms, and where --set replaces it', async () => {
    const restart = { kind: 'rolling-restart', target: 'data-*', at: 0, duration: '9s', downMs: 200 };
    expect((await load({ ...BASE, faults: [restart] })).scenario.faults).toMatchObject([{ at: 0, downMs: 200 }]);
    await expect(load({ ...BASE, ...crash({ at: 5 }) }, ['faults.0.at=5s'])).resolves.toBeDefined();
  });

  it('gets its unit in advice', () => {
    expect(settingText({ path: 'faults.0.at', value: 5_000 })).toBe('faults.0.at=5s');
    expect(settingText({ path: 'faults', value: [{ at: 0, duration: 1.5, byMs: 3, factor: 4 }] })).toBe(
      'faults=[{"at":0,"duration":"1.5ms","byMs":3,"factor":4}]',
    );
  });
});

it('reads a number as milliseconds in a module, and in a file whose duration is a number too', async () => {
  const fault = crash({ at: 5_000 });
  for (const loading of [
    () => load({ ...BASE, ...fault }, [], 'times.mjs'),
    () => load({ ...BASE, ...fault, duration: 20_000 }, ['duration=30s']),
    () => load({ ...BASE, ...crash({ at: 1 }), duration: 20_000 }, ['faults.0.at=5000']),
  ])
    expect((await loading()).scenario.faults).toMatchObject([{ at: 5_000 }]);
});

describe('a trial that an earlier release saved', () => {
  const sizes = { kind: 'bimodal', smallBytes: '16kb', largeBytes: '4mb', largeShare: 0.1 };

  it('keeps the sizes and times of a duel', async () => {
    const phases = [{ kind: 'thundering-herd', at: '3s', duration: 200, within: 100 }];
    const { scenario } = await load({
      ...BASE,
      name: 'failure',
      question: 'What fails on seed 3?',
      traffic: { rate: 50, sizes, phases },
    });
    expect(scenario.traffic).toMatchObject({
      sizes: { smallBytes: 16_384, largeBytes: 4_194_304 },
      phases: [{ duration: 200, within: 100 }],
    });
  });

  it('keeps the size of a loss', async () => {
    const question = 'What does the store do when these failures fall within one repair time?';
    const { scenario } = await load({
      ...BASE,
      name: 'data-loss',
      question,
      traffic: { rate: 50, sizes: { kind: 'fixed', bytes: '4kb' } },
    });
    expect(scenario.traffic).toMatchObject({ sizes: { bytes: 4_096 } });
  });

  it('differs in that from a file of the user’s', async () => {
    const { scenario } = await load({ ...BASE, question: 'Does mine lose to ring?', traffic: { rate: 50, sizes } });
    expect(scenario.traffic).toMatchObject({ sizes: { smallBytes: 16_000, largeBytes: 4_000_000 } });
  });
});

it.each([
  ['cluster.network.bandwidthPerS=10G', '10Gbit/s for bits, or 10GB/s for bytes'],
  ['cluster.network.rackUplinkPerS=400mb', '400Mbit/s for bits, or 400MB/s for bytes'],
  ['variants.default.set.cluster.network.bandwidthPerS=1gb/s', '1Gbit/s for bits, or 1GB/s for bytes'],
])('refuses the link’s rate in %s with both spellings', async (set, spellings) => {
  await expect(load(BASE, [set])).rejects.toThrow(spellings);
});
