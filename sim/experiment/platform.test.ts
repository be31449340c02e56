import { posix, win32 } from 'node:path';
import { expect, it } from 'vitest';
import { isInFolder, refuseWindows, v8FlagsIfSupported } from './platform.ts';

it('gives no V8 flags to a Node that is newer than those measured', () => {
  expect(['26.0.0', '100.0.0'].map((node) => v8FlagsIfSupported(['--flag'], node))).toEqual([['--flag'], []]);
});

it('refuses Windows only, and names WSL', () => {
  expect(() => refuseWindows('serve', 'it syncs folders', 'win32')).toThrow(/^serve .*Windows.*WSL/);
  expect(() => refuseWindows('serve', 'it syncs folders', 'darwin')).not.toThrow();
});

it.each([
  ['C:\\cache', 'C:\\cache\\clone', true, win32],
  ['C:\\cache', 'D:\\cache\\clone', false, win32],
  ['/cache', '/cache/..clone', true, posix],
  ['/cache', '/cache-2', false, posix],
])('%s holds %s: %s', (folder, path, holds, paths) => {
  expect(isInFolder(folder, path, paths)).toBe(holds);
});
