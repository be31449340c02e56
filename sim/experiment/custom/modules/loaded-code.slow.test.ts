import { execFileSync } from 'node:child_process';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { withScratchFolder, writeAtomically } from '../../../base/files.ts';
import { HOME, TYPESCRIPT_LOADERS } from '../../../installation.ts';
import { digestLoadedCode } from './loaded-code.ts';

async function write(folder: string, files: Readonly<Record<string, string>>): Promise<void> {
  for (const [file, text] of Object.entries(files)) await writeAtomically(join(folder, file), text, { sync: false });
}

it.each(['module', 'commonjs'])('hashes the files that really run in a %s project, and no others', (type) =>
  withScratchFolder('loaded', async (folder) => {
    await write(folder, {
      'package.json': JSON.stringify({ type }),
      'mine.ts': "import { SIGN } from './sign.js'; import { yes } from 'dual'; export default SIGN + yes;",
      'sign.ts': 'export const SIGN: number = 1;',
      'sign.js': 'export const SIGN = 1;',
      'node_modules/dual/package.json': '{ "exports": { "import": "./module.mjs", "require": "./commonjs.cjs" } }',
      'node_modules/dual/module.mjs': "export { default as yes } from './inner.cjs';",
      'node_modules/dual/commonjs.cjs': "exports.yes = require('./inner.cjs');",
      'node_modules/dual/inner.cjs': "module.exports = require(['.', 'value.json'].join('/'));",
      'node_modules/dual/value.json': '1',
    });
    const code = () => digestLoadedCode([join(folder, 'mine.ts')]);
    const { modules, digest } = await code();
    expect([...modules].map((file) => basename(file).replace(/^(module|commonjs)\..*/, '$1')).sort()).toEqual(
      [type, 'inner.cjs', 'mine.ts', 'sign.ts', 'value.json'].sort(),
    );
    await write(folder, { 'sign.js': 'export const SIGN = 2;', 'sign.ts': '// One.\nexport const SIGN = 1;' });
    expect((await code()).digest).toBe(digest);
    await write(folder, { 'sign.ts': 'export const SIGN = -1;' });
    expect((await code()).digest).not.toBe(digest);
  }),
);

it('gives a module the same chance and time while it loads, whatever was loaded before and in any time zone', () =>
  withScratchFolder('seeded', async (folder) => {
    await write(folder, {
      'draw.cjs': 'module.exports = () => Math.random();',
      'other.mjs': "import draw from './draw.cjs'; draw();",
      'salt.mjs': "import draw from './draw.cjs'; await 0; export const salt = [draw(), draw(), String(new Date())];",
    });
    const saltAfter = (TZ: string, ...earlier: string[]) => {
      const script = `
        const { importOnThisThread } = await import(${JSON.stringify(join(import.meta.dirname, 'import-directly.ts'))});
        let last;
        for (const file of process.argv.slice(1)) last = await importOnThisThread(file);
        console.log(JSON.stringify(last.salt));`;
      const files = [...earlier, 'salt.mjs'].map((file) => join(folder, file));
      const words = ['--import', TYPESCRIPT_LOADERS, '--input-type=module', '-e', script, ...files];
      return JSON.parse(execFileSync('node', words, { cwd: HOME, env: { ...process.env, TZ }, encoding: 'utf8' }));
    };
    const salt = saltAfter('Asia/Tokyo');
    expect(saltAfter('America/Lima', 'other.mjs')).toEqual(salt);
    expect(salt[0]).not.toBe(salt[1]);
    expect(salt[2]).toMatch(/^Wed Jan 01 2025 00:00:00 GMT\+0000/);
  }));
