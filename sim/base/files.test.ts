import { execFile } from 'node:child_process';
import { chmod, readdir, readFile, stat, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { folderForFile } from '../testdata/folders.ts';
import { needsPosix } from '../testdata/posix.ts';
import { makeFolder, writeAtomically } from './files.ts';

const folder = folderForFile();

describe('a folder', () => {
  it('is made with those above it, also by several at once, and the outermost new one is named', async () => {
    const path = join(folder, 'a', 'b', 'c');
    expect(await makeFolder(path)).toBe(join(folder, 'a'));
    expect(await makeFolder(path)).toBeUndefined();
    await Promise.all([1, 2, 3].map((i) => makeFolder(join(folder, 'many', 'deep', String(i)))));
    expect((await readdir(join(folder, 'many', 'deep'))).sort()).toEqual(['1', '2', '3']);
  });

  it('that cannot be made is an error, not a hang', async () => {
    await writeFile(join(folder, 'file'), '');
    await expect(makeFolder(join(folder, 'file', 'x'))).rejects.toThrow(/ENOTDIR|EEXIST/);
    await expect(makeFolder('/proc/nope/x')).rejects.toThrow(/'\/proc(\/nope)?'$/);
  });
});

describe('a file', () => {
  it('is written with its folders, from a text, bytes or parts, and nothing is left beside it', async () => {
    const place = join(folder, 'files');
    await writeAtomically(join(place, 'text'), 'grün');
    await writeAtomically(join(place, 'bytes'), new Uint8Array([1, 2]), { sync: false });
    await writeAtomically(join(place, 'parts'), ['a', 'b'].values());
    expect(await readFile(join(place, 'text'), 'utf8')).toBe('grün');
    expect([...(await readFile(join(place, 'bytes')))]).toEqual([1, 2]);
    expect(await readFile(join(place, 'parts'), 'utf8')).toBe('ab');
    expect((await readdir(place)).sort()).toEqual(['bytes', 'parts', 'text']);
  });

  it('keeps its mode and the links that lead to it; a device stays one', async () => {
    const file = join(folder, 'kept');
    await writeFile(file, 'old');
    await chmod(file, 0o640);
    await symlink(file, join(folder, 'link'));
    await writeAtomically(join(folder, 'link'), 'new');
    expect(await readFile(file, 'utf8')).toBe('new');
    expect((await stat(file)).mode & 0o777).toBe(0o640);
    await writeAtomically('/dev/null', 'new');
    expect((await stat('/dev/null')).isCharacterDevice()).toBe(true);
  });

  // A limit on the size of files acts as a full disk does: a write takes what still fits, and only the next one fails.
  it('that does not fit on the disk stays as it was, and the cause is named', async () => {
    needsPosix();
    const place = join(folder, 'full');
    const file = join(place, 'report');
    await writeAtomically(file, 'old');
    const program = `import(${JSON.stringify(join(import.meta.dirname, 'files.ts'))})
      .then(({ writeAtomically }) => writeAtomically(${JSON.stringify(file)}, 'new '.repeat(100_000)))
      .then(() => console.log('written'), ({ name, message }) => console.log(name, message))`;
    const { stdout } = await promisify(execFile)(
      'sh',
      ['-c', 'ulimit -f 100; exec "$0" --import tsx --eval "$1"', process.execPath, program],
      { env: { ...process.env, TSX_DISABLE_CACHE: '1' } },
    );
    expect(stdout).toBe(`WriteError ${file}: can't be written (EFBIG: file too large, write)\n`);
    expect(await readFile(file, 'utf8')).toBe('old');
    expect(await readdir(place)).toEqual(['report']);
  });
});
