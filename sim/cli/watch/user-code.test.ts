import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { HOME } from '../../installation.ts';
import { folderForTest } from '../../testdata/folders.ts';
import { inspectUserCode } from './user-code.ts';

async function inspect(helper: string) {
  const root = folderForTest();
  writeFileSync(join(root, 'mine.ts'), "export * from './helper.ts';");
  writeFileSync(join(root, 'helper.ts'), `${helper}\n`);
  const files: string[] = [];
  const canForget = await inspectUserCode(join(root, 'mine.ts'), (file) => files.push(basename(file)));
  expect(files.slice(0, 2)).toEqual(['mine.ts', 'helper.ts']);
  return canForget;
}

it.each([
  "export { z } from 'evenkeel'; export { createHash } from 'node:crypto';",
  'let count = 0; const seen = new Map(); export const next = () => seen.set(++count, Math.max(1, 2));',
  "export const summary = 'No global state in the process.'; export const f = (process) => process.id;",
  'export const same = (x) => Number.MAX_VALUE === x || Math.PI <= x || Object.assign({}, x);',
  'export const f = (all) => [all.map(Number).filter(Boolean), all instanceof Map, new Set(), Infinity];',
])('can forget %s', async (helper) => {
  expect(await inspect(helper)).toBe(true);
});

it.each([
  'globalThis.count ??= 0; export {};',
  'export const next = () => global.count++;',
  "export const set = () => { process.env.TUNED = 'yes'; };",
  'Array.prototype.last = function () {}; export {};',
  'Array.cache ||= []; export {};',
  "export const next = () => Date['count']++;",
  'const held = Object; held.count = 1; export {};',
  'export const next = () => ++Math.max.count;',
  'Object.assign(Number, { count: 0 }); export {};',
  "export { default } from 'seedrandom';",
  "export { readFileSync } from 'node:fs';",
  'export const load = (name) => import(name);',
  'export const load = (name) => require(name);',
  'count = 0; module.exports = {};',
  `export * from ${JSON.stringify(join(HOME, 'sim/base/collections.ts'))};`,
  'export const = ;',
])('cannot forget %s', async (helper) => {
  expect(await inspect(helper)).toBe(false);
});
