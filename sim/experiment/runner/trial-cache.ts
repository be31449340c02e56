import { createHash } from 'node:crypto';
import { readdir, readFile, stat, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import { messageOf } from '../../base/errors.ts';
import { isReplaceable, removeGeneratedFile, writeAtomically } from '../../base/files.ts';

const ENTRY_NAME = /^[0-9a-f]+\.gz$/;
/** Entries reach many megabytes, which a higher level would take longer to pack than they take to make. */
const ZLIB = { level: 1, chunkSize: 256 * 1024 };

/** An on-disk cache of records by trial key. Each entry is a file that includes a digest of its content. */
export class TrialCache {
  readonly #folder: string;
  readonly #maxBytes: number;
  readonly #warn: (text: string) => void;

  /** @param maxBytes - The size beyond which the least recently used entries are evicted. */
  constructor(folder: string, warn: (text: string) => void, maxBytes = 512 * 1024 * 1024) {
    this.#folder = folder;
    this.#warn = warn;
    this.#maxBytes = maxBytes;
  }

  /** The cached text for a key; undefined if there is none or its file is damaged. */
  async find(key: string): Promise<string | undefined> {
    return (await this.findBytes(key))?.toString();
  }

  async findBytes(key: string): Promise<Buffer | undefined> {
    const file = this.#fileOf(key);
    const packed = await readFile(file).catch(() => undefined);
    if (packed === undefined) return undefined;
    const entry = await promisify(gunzip)(packed, ZLIB).catch(() => Buffer.alloc(0));
    const start = entry.indexOf('\n') + 1;
    const content = entry.subarray(start);
    if (entry.toString('utf8', 0, start) !== headOf(key, content)) {
      this.#warn(`${file} is damaged: its trial is run again`);
      return undefined;
    }
    const now = new Date();
    await utimes(file, now, now).catch(() => {});
    return content;
  }

  /** Stores entries by their keys, each atomically. A folder that cannot be written causes only a warning. */
  async keep(entries: Iterable<readonly [key: string, content: string | Buffer]>, mode?: number): Promise<void> {
    try {
      await Promise.all(Array.from(entries, ([key, content]) => this.#write(key, content, mode)));
      await this.#evict();
    } catch (error) {
      this.#warn(messageOf(error));
    }
  }

  /** Writes an entry without fsync, since its digest detects damage from a power loss. */
  async #write(key: string, content: string | Buffer, mode: number | undefined): Promise<void> {
    const bytes = typeof content === 'string' ? Buffer.from(content) : content;
    const entry = Buffer.concat([Buffer.from(headOf(key, bytes)), bytes]);
    await writeAtomically(this.#fileOf(key), await promisify(gzip)(entry, ZLIB), { sync: false, mode });
  }

  async #evict(): Promise<void> {
    const found = await Promise.all(
      (await readdir(this.#folder))
        .filter((name) => ENTRY_NAME.test(name))
        .map(async (name) => {
          const file = join(this.#folder, name);
          // The file may be gone, because another process may be evicting it.
          const { size, mtimeMs } = (await stat(file).catch(() => undefined)) ?? { size: 0, mtimeMs: 0 };
          return { file, size, mtimeMs };
        }),
    );
    if (found.reduce((sum, { size }) => sum + size, 0) <= this.#maxBytes) return;
    // Other programs also name files by digests. Their files are neither counted nor evicted.
    const entries = found.filter(({ file }) => isReplaceable(file, 'entry of the cache'));
    let bytes = 0;
    for (const { file, size } of entries.sort((a, b) => b.mtimeMs - a.mtimeMs)) {
      bytes += size;
      if (bytes > this.#maxBytes) removeGeneratedFile(file, 'entry of the cache');
    }
  }

  #fileOf(key: string): string {
    return join(this.#folder, `${key}.gz`);
  }
}

/** The first line of a cache entry: its key, and the digest of the content that follows. */
function headOf(key: string, content: Buffer): string {
  return `${key} ${createHash('sha256').update(content).digest('hex')}\n`;
}
