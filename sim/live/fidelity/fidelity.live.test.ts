import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { layOutClusterNodes } from '../../experiment/cluster/components.ts';
import { parseOverride } from '../../experiment/scenario/file/override.ts';
import { loadScenario, resolveVariant } from '../../experiment/scenario/load.ts';
import { HOME } from '../../installation.ts';
import { readComparisonWithRecords } from '../../record/comparison-file.ts';
import type { RealProcessComparison } from '../../record/schema.ts';
import { folderForFile } from '../../testdata/folders.ts';
import { freePorts } from '../serve/free-ports.ts';
import { LiveCluster } from './live-cluster.ts';
import { ProcessPool } from './process-pool.ts';

const cwd = folderForFile();
const QUICK = join(HOME, 'sim/testdata/live-quick.yaml');
const evenkeel = (...words: string[]) =>
  promisify(execFile)(process.execPath, [join(HOME, 'sim/cli/start.mjs'), ...words, '--data', '.'], { cwd });

describe('a short scenario in both worlds', { tags: 'full' }, () => {
  let result: RealProcessComparison | undefined;
  let printed = '';
  let commands: readonly string[] = [];
  const figure = (wanted: string) => {
    const found = result?.trials[0]?.figures.find(({ id }) => id === wanted);
    const simulated = found?.simulated ?? Number.NaN;
    const live = found?.live ?? Number.NaN;
    return { live, distance: Math.abs(simulated - live), factor: Math.max(simulated / live, live / simulated) };
  };

  beforeAll(async () => {
    await evenkeel('calibrate', '--warm-up', '2s', '--duration', '3s');
    const options = '--machine this-machine.yaml --warm-up 5s --rounds 1 --jobs 1 --set fill=bulk --out out'.split(' ');
    printed = (await evenkeel('live', QUICK, '--seed=2', ...options)).stdout;
    const { comparison, records } = await readComparisonWithRecords(join(cwd, 'out/quick'));
    result = comparison.live;
    commands = records.map(({ command }) => command);
  });

  it('begins its rounds at the given seed', () => {
    expect(result?.trials.map(({ seed }) => seed)).toEqual([2]);
  });

  it('has the same requests', () => {
    expect(figure('requests').live).toBeGreaterThan(1_000);
    expect(figure('requests').distance).toBeLessThanOrEqual(2);
  });

  it('is filled by puts in both, whatever the scenario says', () => {
    expect(commands).toEqual([expect.stringMatching(/--set fill=clients(?!.*fill=bulk)/)]);
  });

  it('shows both in the terminal and on the page, unjudged after so short a warm-up', () => {
    expect(printed).toMatch(/not judged.*Get, median/s);
    expect(readFileSync(join(cwd, 'out/quick/report.html'), 'utf8')).toMatch(/<section id="live">.*Get, median/s);
  });

  it('simulates at the speed that the machine had', () => {
    expect(result?.trials[0]?.drift).toBeGreaterThan(0);
    expect(printed).toContain('Judged by a reference task');
  });

  it('has each p99 in both worlds or in neither', () => {
    const tails = result?.trials[0]?.figures.filter(({ kind }) => kind === 'tail');
    expect(tails?.filter(({ simulated, live }) => simulated === null || live === null)).toEqual([]);
  });

  it('leaves no data behind', () => {
    expect(readdirSync(cwd).filter((name) => name.startsWith('evenkeel-live'))).toEqual([]);
  });

  it('agrees within limits far beyond noise', ({ skip }) => {
    // Steal time is common on CI machines, and only much of it matters at these limits.
    const isMuchStolen = (result?.trials[0]?.use.stolen ?? 0) > 0.1;
    const busy = result?.unjudged.find((why) => why.includes(' cores') && (isMuchStolen || !why.includes('held back')));
    skip(busy !== undefined, busy);
    expect(figure('availability').distance).toBeLessThan(0.05);
    expect(figure('getP50Ms').factor).toBeLessThan(4);
    // The pause decides it.
    expect(figure('getP99Ms').factor).toBeLessThan(5);
    for (const node of [1, 2, 3]) expect(figure(`load of data-${node}`).distance).toBeLessThan(0.08);
    expect(figure('peakToMean').factor).toBeLessThan(1.15);
    expect(figure('timeToDetectMs').distance).toBeLessThan(1_500);
  });
});

it('a node that a rehearsal crashes comes back in its own process, and serves again', async () => {
  const sets = ['data.count', 'clients.count', 'replication', 'writeQuorum'].map((field) => `cluster.${field}=1`);
  const { scenario } = resolveVariant(
    await loadScenario(HOME, QUICK, [...sets, 'faults=[]'].map(parseOverride)),
    'round-robin',
  );
  const nodes = layOutClusterNodes(scenario.cluster);
  const ports = new Map((await freePorts(nodes.length)).map((port, i) => [nodes[i]?.id ?? '', port]));
  const pool = new ProcessPool(HOME, new AbortController().signal);
  onTestFinished(() => pool.close());
  const cluster = new LiveCluster(
    nodes,
    { scenario, seed: 1, folder: join(cwd, 'crash'), ports, probes: undefined },
    pool,
  );
  const pids = () => pool.living.map(({ process }) => process.pid);
  await cluster.start(0);
  const before = pids();
  await cluster.closeFor('data-1', 100);
  await cluster.askClients({ kind: 'fill' });
  await cluster.askAll({ kind: 'report' });
  expect(pids()).toEqual(before);
  expect(cluster.log.batches.findLast(({ node }) => node === 'data-1')?.storedBytes).toBeGreaterThan(500_000);
});

it('refuses a fault that real processes cannot play', async () => {
  const fault = 'faults=[{"kind":"slow-cpu","target":"data-1","factor":2,"at":"1s"}]';
  await expect(evenkeel('live', QUICK, '--set', fault)).rejects.toMatchObject({
    code: 2,
    stderr: expect.stringContaining('faults.0: found slow-cpu; accepted on real processes: crash'),
  });
});

it('refuses a policy for new data', async () => {
  await expect(evenkeel('live', QUICK, '--set', 'cluster.client.newData=random')).rejects.toMatchObject({
    code: 2,
    stderr: expect.stringContaining('cluster.client.newData: found a policy'),
  });
});

it.each(['--rounds', '--seeds'])('refuses %s auto, since every round plays every variant', async (option) => {
  await expect(evenkeel('live', QUICK, option, 'auto')).rejects.toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/found 'auto'.*; accepted: a /),
  });
});
