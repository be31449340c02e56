import { copyFile, readdir, readFile, truncate, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { beforeEach, describe, expect, it } from 'vitest';
import { folderForTest } from '../../testdata/folders.ts';
import { TrialCache } from './trial-cache.ts';

const TEXT = `{"figures":${JSON.stringify(Array.from({ length: 500 }, (_, i) => i * 7))}}\n`;

let folder = '';
let warnings: string[] = [];
const open = (maxBytes?: number) => new TrialCache(folder, (text) => warnings.push(text), maxBytes);
beforeEach(() => {
  folder = folderForTest();
  warnings = [];
});

describe('the cache of trials', () => {
  it('gives back the text of a key, and nothing for another', async () => {
    await open().keep([['a', TEXT]]);
    expect(await open().find('a')).toBe(TEXT);
    expect(await open().find('b')).toBeUndefined();
    expect(warnings).toEqual([]);
  });

  it.each<[string, (file: string) => Promise<unknown>]>([
    ['cut short', (file) => truncate(file, 200)],
    ['emptied', (file) => truncate(file, 0)],
    ['overwritten', (file) => writeFile(file, 'something else')],
    ['changed in one bit', async (file) => writeFile(file, flipped(await readFile(file)))],
    ["another trial's", (file) => copyFile(join(folder, 'b.gz'), file)],
  ])('treats an entry that was %s as a miss, and warns', async (_what, damage) => {
    const entries: [string, string][] = [
      ['a', TEXT],
      ['b', TEXT.replace('7', '8')],
    ];
    await open().keep(entries);
    await damage(join(folder, 'a.gz'));
    expect(await open().find('a')).toBeUndefined();
    expect(warnings).toEqual([expect.stringMatching(/a\.gz is damaged: its trial is run again$/)]);
    await open().keep(entries);
    expect(await open().find('a')).toBe(TEXT);
  });

  it('evicts the least recently used entries when full', async () => {
    await open().keep([
      ['a', TEXT],
      ['b', TEXT],
    ]);
    const { length } = await readFile(join(folder, 'a.gz'));
    for (const key of ['a', 'b']) await utimes(join(folder, `${key}.gz`), 1_000, 1_000);
    await open().find('a');
    await open(length * 2.5).keep([['c', TEXT]]);
    expect((await readdir(folder)).sort()).toEqual(['a.gz', 'c.gz']);
  });

  it('evicts no other file, even one that is named like an entry, and leaves its entries their room', async () => {
    const others = {
      'notes.txt': Buffer.from('keep'),
      [`${'f'.repeat(64)}.gz`]: gzipSync(TEXT.repeat(9), { level: 0 }),
    };
    for (const [name, bytes] of Object.entries(others)) await writeFile(join(folder, name), bytes);
    await open(5_000).keep([['a', TEXT]]);
    expect(await open().find('a')).toBe(TEXT);
    await open(1).keep([['b', TEXT]]);
    expect((await readdir(folder)).sort()).toEqual(Object.keys(others).sort());
  });

  it('supports concurrent writers and readers', async () => {
    const keys = Array.from({ length: 20 }, (_, i) => String(i));
    const found = await Promise.all(
      [open(), open(), open()].map(async (cache) => {
        await cache.keep(keys.map((key) => [key, key + TEXT] as const));
        return Promise.all(keys.map((key) => cache.find(key)));
      }),
    );
    expect(found).toEqual(Array(3).fill(keys.map((key) => key + TEXT)));
    expect(await readdir(folder)).toHaveLength(keys.length);
    expect(warnings).toEqual([]);
  });

  it('warns instead of failing if it cannot write', async () => {
    await writeFile(join(folder, 'file'), '');
    await new TrialCache(join(folder, 'file'), (text) => warnings.push(text)).keep([['a', TEXT]]);
    expect(warnings).toEqual([expect.stringMatching(/file\/a\.gz: can't be written/)]);
  });
});

function flipped(bytes: Buffer): Buffer {
  const middle = Math.floor(bytes.length / 2);
  return Buffer.from(bytes.with(middle, (bytes[middle] ?? 0) ^ 1));
}
