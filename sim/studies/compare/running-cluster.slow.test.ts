import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { setupLine } from '../../../reports/answer/setup.ts';
import { withScenarioFile } from '../../experiment/long-run/testdata/runs.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { runTrial } from '../../experiment/trial.ts';
import { HOME } from '../../installation.ts';
import { evenkeel } from '../../testdata/command-line.ts';
import { folderForTest } from '../../testdata/folders.ts';
import { planComparison } from './plan.ts';

function play(scenario: object) {
  return withScenarioFile(scenario, async (file) => {
    const { loaded } = await planComparison(HOME, file, { set: [], cache: false, out: '' });
    const record = await runTrial({ root: HOME, variant: resolveVariant(loaded, 'default'), seed: 1, command: '' });
    const figure = (name: string) => record.figures[name]?.value ?? Number.NaN;
    return { record, figure, setup: setupLine([record.scenario.setup].flatMap((each) => each ?? [])).text };
  });
}

/** Moves the first partition on, whenever it has arrived. */
const RESTLESS = `export default {
  name: 'restless',
  create: () => ({
    plan({ partitions: [{ replicas, joining, barredFrom }], nodes }) {
      const { zone } = nodes.find(({ id }) => id === replicas[0]);
      const barred = [...replicas, barredFrom];
      const to = nodes.find((node) => node.accepts && node.zone === zone && !barred.includes(node.id));
      if (to === undefined || joining.length > 0) return [];
      return [{ partition: 0, from: replicas[0], to: to.id, cause: 'load', why: 'on' }];
    },
  }),
};`;

const disks = (count: number) => ({ count, disk: { kind: 'hdd', capacity: '1TB' } });
const traffic = { rate: 20, keys: { count: 1_000 }, sizes: '16KiB' };

describe.each([
  ['an ordinary run', { data: { count: 9 } }],
  ['a long run', { data: disks(9), stored: '50%' }],
])('%s with an event', (_engine, size) => {
  const scenario = (start?: string) => ({
    duration: '8s',
    cluster: { ...size, partitions: 64, rebalancer: 'optimal', start, settings: { metadata: { settleMs: 250 } } },
    traffic,
    faults: [{ kind: 'add-nodes', count: 3, at: '5s' }],
  });

  it('starts at rest, and says so', async () => {
    const { figure, setup } = await play(scenario());
    expect(figure('bytesMovedWithoutFault')).toBe(0);
    expect(figure('bytesMoved')).toBeGreaterThan(0);
    expect(setup).toContain('data rebalanced before the run');
  });

  it('says so if its rebalancer never rests', 'stored' in size ? {} : { tags: 'full' }, async () => {
    const folder = folderForTest();
    const { cluster, ...rest } = scenario();
    const file = join(folder, 'restless.json');
    writeFileSync(join(folder, 'restless.mjs'), RESTLESS);
    writeFileSync(file, JSON.stringify({ ...rest, cluster: { ...cluster, rebalancer: './restless.mjs' } }));
    const said = (await evenkeel('run', file, '--no-causes', '--out', folder)).stdout.replace(/\s+/g, ' ');
    expect(said).toContain('the rebalancer did not come to rest before time 0');
    expect(said).not.toContain('data rebalanced before the run');
  });

  it('cleans up first if it starts as placed', async () => {
    const { figure, setup } = await play(scenario('placed'));
    expect(figure('bytesMovedWithoutFault')).toBeGreaterThan(0);
    expect(setup).not.toContain('at rest');
  });
});

it.each([
  [{ zones: 3 }, 'zone:a', '3 metadata members, 3 gateways (1 in a struck zone)'],
  [{ zones: 2, code: 2, writeQuorum: 1 }, 'zone:a', '3 metadata members, 2 gateways (1 in a struck zone)'],
  [{ zones: 1, racksPerZone: 3 }, 'rack:a/r1', '3 metadata members, 3 gateways (1 in a struck rack)'],
])('keeps serving %j without %s', async (layout, target, words) => {
  const { figure, setup } = await play({
    duration: '20s',
    cluster: { ...layout, data: { count: 6 } },
    traffic,
    faults: [{ kind: 'crash', mode: 'machine', target, at: '2s', duration: '17s' }],
  });
  expect(figure('availability')).toBeGreaterThan(0.9);
  expect(setup).toContain(words);
});

describe('a long run', () => {
  const lasting = (cluster: object, fault: object, mix: object = { get: 1 }) => ({
    duration: '1h',
    cluster: { stored: '40%', backfillRate: '100MB/s', ...cluster },
    traffic: { rate: 5, sizes: '16KiB', mix },
    faults: [{ kind: 'crash', at: '10m', ...fault }],
  });

  it('rebuilds nothing for a restart of eight minutes', async () => {
    const { figure, setup } = await play(lasting({ data: disks(6) }, { target: 'data-2', duration: '8m' }));
    expect(figure('bytesMoved')).toBe(0);
    expect(setup).toMatch(/evenly used keys.*repair after 10 min/);
  });

  it('copies all writes that a node missed, since they spread over the stored objects', async () => {
    const { figure } = await play(lasting({ data: disks(3) }, { target: 'data-2', duration: '40m' }, { put: 1 }));
    expect(figure('bytesMoved') / (5 * 40 * 60 * 16_384)).toBeCloseTo(1, 1);
  });

  it('repairs two of five zones, and advises a replay on the same cluster', { tags: 'full' }, async () => {
    const lost = { target: ['zone:d', 'zone:e'], mode: 'machine' };
    const { record, figure, setup } = await play(lasting({ zones: 5, data: disks(10) }, lost));
    expect(record.figures['timeToFullRedundancyMs']).not.toHaveProperty('atLeast');
    expect(figure('bytesMoved') / 1.6e12).toBeCloseTo(1, 0.6);
    expect(setup).toContain('repair of the lost zone after 10 min');
    expect(record.notices?.find(({ kind }) => kind === 'not-played')).toHaveProperty(
      'facts.set',
      expect.arrayContaining([
        'cluster.gateways.count=5',
        'cluster.settings.metadata.zoneGuard.wholeZone=true',
        'traffic.keys.popularity={"kind":"uniform"}',
      ]),
    );
  });
});
