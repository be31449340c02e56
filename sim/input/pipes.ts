import { appendFileSync, closeSync, openSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { ScratchFolder } from '../base/files.ts';

const CHUNK_BYTES = 64 * 1024;

/** Whether a path gives its bytes only once, like `<(zcat a.gz b.gz)`, a named pipe or a piped `/dev/stdin`. */
export function isPipe(path: string): boolean {
  try {
    const found = statSync(path);
    // The standard input of a program that Node has spawned is a socket.
    return found.isFIFO() || found.isSocket();
  } catch {
    return false;
  }
}

/**
 * The path to open for a user's file. Files are read several times and by worker threads, so a pipe is emptied into a
 * private copy, which lasts until the process ends. Any other path is returned as it is.
 *
 * @param maxBytes - The copy ends soon after this size, so that the caller can refuse an endless pipe.
 */
export function rereadablePath(path: string, maxBytes = Number.POSITIVE_INFINITY): string {
  if (!isPipe(path)) return path;
  const key = `copy of ${path}`;
  const known = getEnvironmentData(key);
  if (typeof known === 'string') return known;
  const copy = join(new ScratchFolder('pipe').path, 'copy');
  // A socket cannot be opened by its path.
  const pipe = path === '/dev/stdin' && statSync(path).isSocket() ? 0 : openSync(path, 'r');
  try {
    const chunk = Buffer.alloc(CHUNK_BYTES);
    for (let copied = 0, length = 1; length > 0 && copied <= maxBytes; copied += length) {
      length = readSync(pipe, chunk);
      appendFileSync(copy, chunk.subarray(0, length));
    }
  } finally {
    if (pipe !== 0) closeSync(pipe);
  }
  setEnvironmentData(key, copy);
  return copy;
}
