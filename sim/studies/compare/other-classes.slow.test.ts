import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { evenkeel } from '../../testdata/command-line.ts';
import { folderForFile } from '../../testdata/folders.ts';

const folder = folderForFile();

it.each([
  [80, true],
  [30, false],
])('with disks that are %i percent full, a run names the disk of another class: %s', async (percent, isNamed) => {
  const rows = [1, 2, 3, 4].map((n) => `d${n},h${n},hdd,400 GB,${percent} %`);
  const disks = join(folder, 'disks.csv');
  writeFileSync(disks, ['name,host,class,capacity,used', ...rows, 'spare,h5,sas,400 GB,0 %'].join('\n'));
  const file = join(folder, 'loss.json');
  const faults = [{ kind: 'crash', mode: 'machine', target: 'd1', at: '1s' }];
  const cluster = { import: disks, stored: 'imported' };
  writeFileSync(file, JSON.stringify({ duration: '8s', traffic: { rate: 20 }, cluster, faults }));
  const { stdout } = await evenkeel('run', file, '--jobs', '1', '--no-causes', '--out', join(folder, 'out'));
  expect(/spare\s+\(sas\)/.test(stdout)).toBe(isNamed);
});
