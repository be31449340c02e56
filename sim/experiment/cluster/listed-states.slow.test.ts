import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderForFile } from '../../testdata/folders.ts';
import { ROOT, smallScenario } from '../../testdata/trials.ts';
import { isLongRun } from '../real-size.ts';
import { parseOverride } from '../scenario/file/override.ts';
import { loadScenario, resolveVariant } from '../scenario/load.ts';
import { runTrial } from '../trial.ts';

const folder = folderForFile();

async function variantOn(states: readonly string[], ...settings: string[]) {
  const rows = states.map((state, i) => `d${i + 1},h${i + 1},400 GB,${state === 'joining' ? 0 : 100} GB,${state}`);
  writeFileSync(join(folder, 'disks.csv'), ['name,host,capacity,used,state', ...rows].join('\n'));
  const file = join(folder, 'scenario.json');
  writeFileSync(file, JSON.stringify({ ...smallScenario(), cluster: { import: 'disks.csv', partitions: 64 } }));
  return resolveVariant(await loadScenario(ROOT, file, settings.map(parseOverride)), 'only');
}

const UP = ['up', 'up', 'up', 'up'];

it('starts from the listed states, whatever the scenario’s own faults', async () => {
  const { scenario } = await variantOn(['down', 'joining', 'draining', ...UP], 'faults=[]');
  expect(scenario.faults).toMatchObject([
    { kind: 'crash', target: ['data-1'], at: 0 },
    { kind: 'drain', target: ['data-2'], at: 0 },
    { kind: 'add-nodes', target: ['data-7'], at: 0 },
  ]);
  expect(scenario.cluster.data).toMatchObject({ count: 6, standby: 1, overrides: { 'data-7': { name: 'd2' } } });
  expect(isLongRun(scenario)).toBe(false);
});

it.each(['none', 'imported'])('loses data with a disk that is down and one more, with stored: %s', async (stored) => {
  const lostWith = async (state: string) => {
    const faults = 'faults=[{"kind":"crash","mode":"machine","target":"d2","at":"1s"}]';
    const variant = await variantOn([state, ...UP], `cluster.stored=${stored}`, 'cluster.code=2', faults);
    return (await runTrial({ root: ROOT, variant, seed: 1, command: '' })).figures['lostPartitions']?.value ?? 0;
  };
  expect(await lostWith('up')).toBe(0);
  expect(await lostWith('down')).toBeGreaterThan(0);
});
