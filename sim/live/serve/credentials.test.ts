import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderForTest } from '../../testdata/folders.ts';
import { generateKey, generateSecret } from './credentials.ts';

it('keeps what it generates out of git', () => {
  const data = folderForTest();
  execFileSync('git', ['init', '--quiet'], { cwd: data });
  generateSecret(data);
  generateKey(data);
  expect(execFileSync('git', ['status', '--porcelain'], { cwd: data, encoding: 'utf8' })).toBe('');
});

it("leaves the user's own .gitignore as it is", () => {
  const data = folderForTest();
  writeFileSync(join(data, '.gitignore'), '*\n');
  generateSecret(data);
  expect(readFileSync(join(data, '.gitignore'), 'utf8')).toBe('*\n');
});
