import { existsSync, rmSync } from 'node:fs';
import { mkdir, open, realpath, rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { threadId } from 'node:worker_threads';

/** A file that can't be written, such as on a full disk: names it and the cause. */
export class WriteError extends Error {
  override readonly name = 'WriteError';
}

let written = 0;

/** Files that are being written under another name, and are removed if the process ends first. */
const unfinished = new Set<string>();
process.on('exit', () => {
  for (const file of unfinished) rmSync(file, { force: true });
});

/**
 * Writes a file atomically, creating its parent folders. An iterable's parts are written one after the other, so that they need not be
 * in memory together.
 *
 * @param options.sync - Whether it must survive a power loss.
 * @throws WriteError
 */
export async function writeWhole(
  file: string,
  contents: string | Uint8Array | Iterable<string>,
  { sync = true }: { readonly sync?: boolean } = {},
): Promise<void> {
  try {
    const path = await realpath(file).catch(() => resolve(file));
    const earlier = await stat(path).catch(() => undefined);
    // A device or pipe, such as /dev/stdout, holds nothing that could be lost, and must stay what it is.
    if (earlier !== undefined && !earlier.isFile()) return await writeFile(path, contents);
    await makeFolder(dirname(path));
    const part = `${path}.${process.pid}-${threadId}-${written++}`;
    unfinished.add(part);
    try {
      const handle = await open(part, 'w', earlier?.mode);
      try {
        await writeFile(handle, contents);
        // Keeping the owner is best effort: it needs privileges, and a file system with owners.
        if (earlier !== undefined) await handle.chown(earlier.uid, earlier.gid).catch(() => {});
        if (earlier !== undefined) await handle.chmod(earlier.mode).catch(() => {});
        if (sync) await handle.sync();
      } finally {
        await handle.close();
      }
      await rename(part, path);
    } finally {
      await rm(part, { force: true });
      unfinished.delete(part);
    }
  } catch (error) {
    throw new WriteError(`${file}: can't be written (${error instanceof Error ? error.message : String(error)})`);
  }
}

/**
 * Creates a folder and its parents. `mkdir` with `recursive` loops forever on ENOENT below an existing folder, as under /proc.
 *
 * @returns the outermost folder that had to be made; undefined if there was none.
 */
export async function makeFolder(folder: string): Promise<string | undefined> {
  const path = resolve(folder);
  const first = existsSync(dirname(path)) ? undefined : await makeFolder(dirname(path));
  try {
    await mkdir(path);
    return first ?? path;
  } catch (error) {
    const found = await stat(path).catch(() => undefined);
    if (found?.isDirectory()) return first;
    throw error;
  }
}
