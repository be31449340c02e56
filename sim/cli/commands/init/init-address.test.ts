import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { writeAtomically } from '../../../files.ts';
import { git } from '../../../studies/gate/revision/git.ts';
import { findAddressProblems } from './init-address.ts';
import { repositoryOf } from './init-workflow.ts';

const REMOTE = 'git+https://example.com/evenkeel.git';

let top = '';
beforeEach(async () => {
  top = await mkdtemp(join(tmpdir(), 'evenkeel-address-'));
  await git(top, 'init');
});
afterEach(() => rm(top, { recursive: true }));

async function problemsOf(address: string, files: Record<string, string>, root = top) {
  const manifest = { scripts: { evenkeel: 'evenkeel' }, devDependencies: { evenkeel: address } };
  await writeAtomically(join(root, 'package.json'), JSON.stringify(manifest));
  for (const [file, text] of Object.entries(files)) await writeAtomically(join(top, file), text);
  return (await findAddressProblems(root, await repositoryOf(root))).map(({ kind }) => kind);
}

it.each([
  ['git+file:///src/evenkeel', {}, ['local', 'git-not-allowed']],
  ['github:owner/evenkeel', {}, ['git-not-allowed']],
  ['owner/evenkeel#main', {}, ['git-not-allowed']],
  [REMOTE, { '.npmrc': '# allow-git=root\nallow-git=none' }, ['git-not-allowed']],
  [REMOTE, { '.npmrc': 'fund=false\nallow-git = all' }, []],
  [REMOTE, { 'pnpm-lock.yaml': '' }, []],
])('judges %s beside %j', async (address, files, kinds) => {
  expect(await problemsOf(address, files)).toEqual(kinds);
});

it("reads the .npmrc beside a workspace's lock file", async () => {
  const files = { 'package-lock.json': '{}', '.npmrc': 'allow-git=root' };
  expect(await problemsOf(REMOTE, files, join(top, 'app'))).toEqual([]);
});

it('reports an ignored file until it is added', async () => {
  expect(await problemsOf('file:evenkeel.tgz', { '.gitignore': '*.tgz', 'evenkeel.tgz': '' })).toEqual(['ignored']);
  await git(top, 'add', '--force', 'evenkeel.tgz');
  expect(await problemsOf('file:evenkeel.tgz', {})).toEqual([]);
});
