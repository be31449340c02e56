import { chmodSync, mkdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { folderForTest } from '../../testdata/folders.ts';
import { needsPosix } from '../../testdata/posix.ts';
import { closeToOthers } from './permissions.ts';

/** Makes these files and their folders open to all, and returns a function that gives the mode of a path. */
function openTree(files: readonly string[]) {
  needsPosix();
  const root = folderForTest();
  for (const file of files) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), '');
    chmodSync(join(root, file), 0o644);
    for (let path = file; path !== '.'; path = dirname(path)) chmodSync(join(root, dirname(path)), 0o755);
  }
  return { root, modeOf: (path: string) => (statSync(join(root, path)).mode & 0o777).toString(8) };
}

it('closes a data folder with all that the store wrote, also for a node that no longer runs', () => {
  const files = ['serve.json', 'serve.json.new', 'data-1/node.json', 'data-1/disk/f-1', 'kept/node.json'];
  const { root, modeOf } = openTree([...files, 'data-1/lost+found/1']);
  closeToOthers(root);
  expect(files.map(modeOf)).toEqual(files.map(() => '600'));
  expect(['.', 'data-1', 'data-1/disk', 'kept'].map(modeOf)).toEqual(['700', '700', '700', '700']);
});

it("leaves the user's files, and the folder that holds them, as they are", () => {
  const { root, modeOf } = openTree(['cluster.yaml', 'disk/notes', 'data-1/node.json', 'data-1/disk/f-1']);
  symlinkSync(join(root, 'cluster.yaml'), join(root, 'data-1/disk/link'));
  closeToOthers(root);
  expect(['.', 'cluster.yaml', 'disk', 'data-1'].map(modeOf)).toEqual(['755', '644', '755', '700']);
});
