import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderForTest } from '../../../testdata/folders.ts';
import { overrides } from '../file/override.ts';
import { loadScenario, resolveVariant } from '../load.ts';
import { unplayedDataNodeWarnings } from './data-node-rules.ts';

it('does not warn of a capacity from --set that resizes imported nodes of several disks', async () => {
  const folder = folderForTest();
  const file = join(folder, 'scenario.json');
  const numbers = [1, 2, 3];
  const rows = numbers.map((n) => `d${n},h${n},${1e12},${3e11}`);
  const ofTwoDisks = Object.fromEntries(numbers.map((n) => [`data-${n}`, { listed: { disks: 2 } }]));
  const cluster = { import: 'disks.csv', stored: 'none', data: { overrides: ofTwoDisks } };
  const traffic = { rate: 20, keys: { count: 9 } };
  writeFileSync(join(folder, 'disks.csv'), ['name,host,capacity,used', ...rows].join('\n'));
  writeFileSync(file, JSON.stringify({ duration: '1s', cluster, traffic, variants: { only: {} } }));
  const loaded = await loadScenario(folder, file, overrides('--set', { 'cluster.data.disk.capacity': 2e12 }));
  const variant = resolveVariant(loaded, 'only');
  const nodes = Object.values(variant.scenario.cluster.data.overrides);
  expect(nodes.map(({ disk }) => disk?.capacity)).toEqual([4e12, 4e12, 4e12]);
  expect(unplayedDataNodeWarnings(loaded, [variant])).toEqual([]);
});
