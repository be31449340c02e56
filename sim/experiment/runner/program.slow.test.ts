// @module-tag full

import { cp, readFile, symlink, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { expect, it } from 'vitest';
import { folderForTest } from '../../testdata/folders.ts';
import { ROOT } from '../../testdata/trials.ts';
import { bundleForEntry } from './program.ts';

it('the digest of a program changes with any code that it holds, and not with a comment', async () => {
  const folder = folderForTest();
  const copy = join(folder, 'sim');
  await cp(join(ROOT, 'sim'), copy, { recursive: true });
  await symlink(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
  const worker = relative(ROOT, join(copy, 'experiment/runner/worker.ts'));
  let bundles = 0;
  // A process bundles an entry once, so each digest spells its path in another way.
  const codeDigest = async () => (await bundleForEntry('./'.repeat(bundles++) + worker)).digest;
  const file = join(copy, 'simulator/kernel/kernel.ts');
  const text = await readFile(file, 'utf8');
  const before = await codeDigest();
  await writeFile(file, `${text}\n// Nothing new.\n`);
  expect(await codeDigest()).toBe(before);
  await writeFile(file, `${text}\nglobalThis.name = 'another';\n`);
  expect(await codeDigest()).not.toBe(before);
});
