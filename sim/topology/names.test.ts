import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderForTest } from '../testdata/folders.ts';
import { readCluster } from './read.ts';

async function read(text: string) {
  const file = join(folderForTest(), 'disks');
  await writeFile(file, text);
  return readCluster(file);
}

const table = (row: string) => `name,host,rack,zone,class,capacity,comment\na,h1,r1,z1,hdd,1TB,\n${row}\n`;

it.each([0, 1, 2, 3, 4])('refuses an escape code in column %i of a table, with its line', async (column) => {
  const cells = ['b', 'h2', 'r2', 'z2', 'hdd', '1TB', ''].map((cell, at) => (at === column ? `${cell}\x1b[8m` : cell));
  await expect(read(table(cells.join()))).rejects.toThrow(
    /^line 3: found the control character U\+001B in "\w+\\u001b/,
  );
});

it('refuses a line break in a name', async () => {
  await expect(read(table('"b\nc",h2,r2,z2,hdd,1TB,'))).rejects.toThrow('line 3: found a line break in "b\\nc"');
});

it('finds the line of a name that JSON has escaped', async () => {
  const disks = ['a', 'b\x1b'].map((name) => ({ node: name, shards: '1', 'disk.total': '1tb', 'disk.used': '1gb' }));
  await expect(read(JSON.stringify(disks, null, 1))).rejects.toThrow('line 9: found the control character U+001B');
});

it('ignores what a comment holds', async () => {
  const { devices } = await read(table('b,h2,r2,z2,hdd,1TB,"new\n\x1b[31mfan"'));
  expect(devices.map(({ name }) => name)).toEqual(['a', 'b']);
});
