import { expect, it } from 'vitest';
import { measuredV8Flags, refuseWindows } from './platform.ts';

it('gives no V8 flags to a Node that is newer than those measured', () => {
  expect(['20.19.0', '100.0.0'].map((node) => measuredV8Flags(['--flag'], node))).toEqual([['--flag'], []]);
});

it('refuses Windows only, and names WSL', () => {
  expect(() => refuseWindows('serve', 'it syncs folders', 'win32')).toThrow(/^serve .*Windows.*WSL/);
  expect(() => refuseWindows('serve', 'it syncs folders', 'darwin')).not.toThrow();
});
