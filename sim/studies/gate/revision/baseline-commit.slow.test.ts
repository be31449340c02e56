import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { folderForTest } from '../../../testdata/folders.ts';
import { baselineCommit } from './baseline-commit.ts';
import { git } from './git.ts';

const FILE = 'reads.json';

let top = '';
let root = '';
const written = { ours: '', theirs: '' };
const run = (...words: string[]) => git(root, '-c', 'user.name=t', '-c', 'user.email=t@example.com', ...words);

async function commit(text: string, file = FILE): Promise<string> {
  await writeFile(join(root, file), text);
  await run('add', '-A');
  await run('commit', '--no-gpg-sign', '-m', text);
  return run('rev-parse', 'HEAD');
}

// A project in a subfolder, amid the merge of two branches that have both renewed the baseline.
beforeEach(async () => {
  top = folderForTest();
  root = join(top, 'my café');
  await mkdir(root);
  await git(top, 'init');
  await commit('first');
  written.theirs = await commit('theirs');
  await run('checkout', '-b', 'ours', 'HEAD^');
  written.ours = await commit('ours');
  await run('merge', '--no-commit', '-s', 'ours', written.theirs);
});

it.each(['ours', 'theirs'] as const)('finds the side whose baseline a merge kept: %s', async (side) => {
  await commit(side);
  expect(await baselineCommit(root, FILE)).toBe(written[side]);
});

it('finds a merge that renewed the baseline, also after the file has moved', async () => {
  const merge = await commit('both');
  expect(await baselineCommit(root, FILE)).toBe(merge);
  await run('mv', FILE, 'moved.json');
  await commit('both', 'moved.json');
  expect(await baselineCommit(root, 'moved.json')).toBe(merge);
});

it('refuses a baseline that is not committed, or that lies beyond a shallow clone', async () => {
  await commit('ours');
  await writeFile(join(root, FILE), 'changed');
  for (const file of [FILE, 'none.json']) await expect(baselineCommit(root, file)).rejects.toThrow('no commit holds');
  await run('clone', '--depth', '1', `file://${top}`, 'clone');
  await expect(baselineCommit(join(root, 'clone/my café'), FILE)).rejects.toThrow('the clone is shallow');
});
