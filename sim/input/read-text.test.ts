import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { folderForFile } from '../testdata/folders.ts';
import { readText } from './read-text.ts';

const WORDS = 'Lüfter – 5 €\n';
const MIB = 1_048_576;
const folder = folderForFile();

function file(name: string, content: string | Buffer) {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

it('reads a file whole, plain or gzip', async () => {
  expect(await readText(file('plain', WORDS))).toBe(WORDS);
  expect(await readText(file('gzip', gzipSync(Buffer.from(`\uFEFF${WORDS}`, 'utf16le'))))).toBe(WORDS);
});

it('reads a text that begins like a binary format', async () => {
  expect(await readText(file('title', 'PAR1 disks'))).toBe('PAR1 disks');
});

it('says what is wrong with a file', async () => {
  await expect(readText(join(folder, 'none'))).rejects.toThrow('does not exist');
  await expect(readText(file('empty', '\n'))).rejects.toThrow('is empty');
  await expect(readText(folder)).rejects.toThrow('is a directory; accepted: a file');
  await expect(readText(file('cut', gzipSync(WORDS).subarray(0, 20)))).rejects.toThrow('is cut short');
  await expect(readText(file('zip', gzipSync('PK\x03\x04\0')))).rejects.toThrow('holds binary data');
});

it.each([
  ['plain', (text: string) => text],
  ['packed', gzipSync],
])('reads a %s file up to the limit, and no further', async (name, save) => {
  expect(await readText(file(name, save('a'.repeat(MIB))), MIB)).toHaveLength(MIB);
  await expect(readText(file(name, save('a'.repeat(MIB + 1))), MIB)).rejects.toThrow('is larger than 1 MiB');
});
