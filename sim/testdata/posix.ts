import { TestRunner } from 'vitest';

/** Skips the running test on Windows. */
export function needsPosix(): void {
  TestRunner.getCurrentTest()?.context.skip(process.platform === 'win32', 'Windows has no sh and no mkfifo');
}
