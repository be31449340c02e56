import fs from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { join } from 'node:path';

const handle = await open(process.execPath);
const handles: { write(...all: [Uint8Array, number, number, number]): unknown } = Object.getPrototypeOf(handle);
await handle.close();

/**
 * Makes this process see a folder as a small file system: writes fail with ENOSPC, after the part that fits.
 *
 * @returns what undoes it.
 */
export function limitFileSystem(folder: string, sizeBytes: number): () => void {
  const { write } = handles;
  const { statfsSync, writeFileSync } = fs;
  const freeBytes = () =>
    fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }).reduce((free, name) => {
      const found = fs.statSync(join(folder, name), { throwIfNoEntry: false });
      return Math.max(0, free - (found?.isFile() ? found.size : 0));
    }, sizeBytes);
  const full = () => Object.assign(new Error('ENOSPC: no space left on device'), { code: 'ENOSPC' });
  handles.write = async function (this: FileHandle, bytes, from, length, position) {
    const fits = Math.min(length, freeBytes());
    if (fits === 0) throw full();
    return write.call(this, bytes, from, fits, position);
  };
  Object.assign(fs, {
    statfsSync: () => ({ bsize: 1, blocks: sizeBytes, bavail: freeBytes() }),
    writeFileSync(...[path, ...rest]: Parameters<typeof writeFileSync>) {
      if (String(path).startsWith(folder) && !fs.existsSync(String(path)) && freeBytes() === 0) throw full();
      writeFileSync(path, ...rest);
    },
  });
  return () => {
    handles.write = write;
    Object.assign(fs, { statfsSync, writeFileSync });
  };
}
