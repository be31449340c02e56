import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withScratchFolder, writeAtomically } from '../../../base/files.ts';
import type { ExternalRead } from './observed-reads.ts';

/** The observer cannot be removed, so it gets a process of its own. */
const OBSERVE = `
  const { observeExternalReads, recordedExternalReads } =
    await import(${JSON.stringify(new URL('observed-reads.ts', import.meta.url))});
  const read = (await import('node:module')).createRequire(process.argv[1])(process.argv[1]);
  observeExternalReads();
  setImmediate(read);
  await new Promise((done) => setImmediate(done));
  process.stdout.write(JSON.stringify(recordedExternalReads()));`;

function readsOf(name: string, code: string): Promise<ExternalRead[]> {
  return withScratchFolder('reads', async (folder) => {
    const file = join(folder, name);
    await writeAtomically(file, `module.exports = () => { ${code} };`);
    const words = ['--import=tsx', '--input-type=module', '-e', OBSERVE, file];
    return JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8' }));
  });
}

it.each([
  ['node_modules/yaml/index.cjs', false],
  ['mine.cjs', true],
])('is overwhelmed by the many reads of %s: %s', async (name, expected) => {
  const reads = await readsOf(name, 'for (let i = 0; i < 2000; i++) process.env.LOG;');
  expect(reads.some(({ callers }) => callers.length === 0)).toBe(expected);
});

it.each([
  ["globalThis.made = new Function('');", []],
  ["new Function('return process.env.LOG')();", ['process.env.LOG']],
  ['process.env.NODE_V8_COVERAGE;', ['process.env.NODE_V8_COVERAGE']],
])("tells the code's reads from those of Node's compiler: %s", async (code, expected) => {
  expect((await readsOf('mine.cjs', code)).map(({ what }) => what)).toEqual(expected);
});
