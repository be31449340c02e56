import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withScratchFolder, writeWhole } from '../../../files.ts';

/** The observer cannot be removed, so it gets a process of its own. */
const OBSERVE = `
  const { observeReads, observedReads } = await import(${JSON.stringify(new URL('observed-reads.ts', import.meta.url))});
  const read = (await import('node:module')).createRequire(process.argv[1])(process.argv[1]);
  observeReads();
  setImmediate(read);
  await new Promise((done) => setImmediate(done));
  process.stdout.write(JSON.stringify(observedReads().some(({ callers }) => callers.length === 0)));`;

it.each([
  ['node_modules/yaml/index.cjs', false],
  ['mine.cjs', true],
])('is overwhelmed by the many reads of %s: %s', (name, expected) =>
  withScratchFolder('reads', async (folder) => {
    const file = join(folder, name);
    await writeWhole(file, 'module.exports = () => { for (let i = 0; i < 2000; i++) process.env.LOG; };');
    const words = ['--import=tsx', '--input-type=module', '-e', OBSERVE, file];
    expect(JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8' }))).toBe(expected);
  }),
);
