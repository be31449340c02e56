import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeBaseline } from '../../../reports/gate/baseline.ts';
import { historyPage, historyTable } from '../../../reports/gate/output/history.ts';
import { folderForFile } from '../../testdata/folders.ts';
import { readHistory } from './history.ts';
import { git } from './revision/git.ts';

const root = folderForFile({ prefix: 'gate history ' });

function accept(value: number, model: number, digest = 'd') {
  const p99 = { label: 'p99', unit: 'ms' as const, better: 'lower' as const, values: [value] };
  const variants = { mine: { digest, fingerprints: ['f'], checks: {}, figures: { p99 } } };
  const measurement = { scenario: 'busy', seeds: [1], variants };
  const environment = { evenkeel: '0', node: '20', model };
  const accepted = { reason: `<b>${value}`, author: '', on: '2024-01-01', changes: [] };
  return writeBaseline(join(root, 'base'), { measurement, environment }, accepted);
}

async function commit() {
  await git(root, 'add', '.');
  await git(root, '-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '--no-gpg-sign', '-m', 'x');
}

it('follows a figure through the log, and breaks its line where model or scenario changed', async () => {
  const read = () => readHistory(root, { baselines: 'base', last: 50 });
  await git(root, 'init');
  const file = await accept(10, 1);
  await expect(read()).rejects.toThrow("found no git log for 'base'");
  await commit();
  writeFileSync(file, '<<<<<<< a conflict');
  await commit();
  await accept(11, 1).then(commit);
  await accept(20, 2).then(commit);
  await accept(30, 2, 'other').then(commit);
  await accept(33, 2, 'other');

  const { scenarios, notes } = await read();
  const points = scenarios[0]?.points.map(({ stretch, value }) => `${stretch}: ${value}`);
  expect(points).toEqual(['0: 10', '0: 11', '1: 20', '2: 30', '2: 33']);
  expect(notes).toEqual([expect.stringContaining('left out 1')]);
  expect(historyTable(scenarios).rows).toEqual([['busy mine: p99', expect.any(String), '30 ms', '33 ms']]);
  expect(await historyPage(scenarios, notes)).toMatch(/<svg .*uncommitted, 2024-01-01: &lt;b&gt;33/s);
});
