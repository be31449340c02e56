import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderForTest } from '../../../testdata/folders.ts';
import { refuseOldRelease } from './oldest-release.ts';

function check(version: string) {
  const folder = folderForTest();
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ version }));
  return refuseOldRelease(folder, 'abc');
}

it.each(['0.10.0', '0.11.0', '1.0.0'])('compares with a revision of %s', async (version) => {
  await expect(check(version)).resolves.toBeUndefined();
});

it.each(['0.9.0', '0.2.0'])('refuses a revision of %s', async (version) => {
  await expect(check(version)).rejects.toThrow(`abc is evenkeel ${version}`);
});
