import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { rereadablePath } from './pipes.ts';

const CHUNK_BYTES = 1024 * 1024;

/** The SHA-256 of a file; null if the file cannot be read. */
export async function fileDigest(file: string): Promise<string | null> {
  const hash = createHash('sha256');
  try {
    await pipeline(createReadStream(rereadablePath(file), { highWaterMark: CHUNK_BYTES }), hash);
  } catch {
    return null;
  }
  return hash.digest('hex');
}
