import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { writeAtomically } from '../../../base/files.ts';
import { git } from '../../../studies/gate/revision/git.ts';
import { folderForTest } from '../../../testdata/folders.ts';
import { findAddressProblems } from './init-address.ts';
import { repositoryOf } from './init-workflow.ts';

const REMOTE = 'git+https://example.com/evenkeel.git';
const ARCHIVE = 'https://example.com/evenkeel-1.0.0.tgz';

let top = '';
beforeEach(async () => {
  top = folderForTest();
  await git(top, 'init');
});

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
  ['https://github.com/owner/evenkeel', {}, ['git-not-allowed']],
  ['https://github.com/owner/evenkeel/releases/download/v1/evenkeel.tgz', {}, ['remote-not-allowed']],
  [ARCHIVE, { '.npmrc': 'allow-git=root' }, ['remote-not-allowed']],
  [ARCHIVE, { '.npmrc': 'allow-remote=root' }, []],
  [ARCHIVE, { 'pnpm-lock.yaml': '' }, []],
  ['~1.0.0', {}, []],
])('judges %s beside %j', async (address, files, kinds) => {
  expect(await problemsOf(address, files)).toEqual(kinds);
});

it.each([
  ['file:../vendor/evenkeel.tgz', []],
  ['../vendor/evenkeel.tgz', []],
  ['file:../ignored/evenkeel.tgz', ['ignored']],
  ['file:../../evenkeel.tgz', ['local']],
  ['file:vendor/../../../evenkeel.tgz', ['local']],
  ['link:../../evenkeel', ['local']],
  ['file:~/evenkeel.tgz', ['local']],
  ['/src/evenkeel.tgz', ['local']],
])('follows %s from a project below the root of its repository', async (address, kinds) => {
  const files = { '.gitignore': 'ignored', 'vendor/evenkeel.tgz': '', 'ignored/evenkeel.tgz': '' };
  expect(await problemsOf(address, files, join(top, 'app'))).toEqual(kinds);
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
