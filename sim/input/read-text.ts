import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { InputError } from './input-error.ts';
import { rereadablePath } from './pipes.ts';
import { decode } from './text.ts';

const MIB = 1024 * 1024;

/** The size limit for a file that is read into memory whole, after decompression. */
const MAX_BYTES = 256 * MIB;

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'does not exist',
  ENOTDIR: 'does not exist',
  EACCES: 'may not be read (permission denied)',
  EISDIR: 'is a directory; accepted: a file',
  Z_BUF_ERROR: 'ends in the middle of its gzip stream: it is cut short',
  Z_DATA_ERROR: 'is damaged: its gzip stream can not be decompressed',
};

/** Explains why Node could not read a file, as the text of an InputError. */
export function whyUnreadable(error: Error): string {
  if (error instanceof InputError) return error.what;
  const code = 'code' in error ? String(error.code) : '';
  return REASONS[code] ?? `can't be read: ${error.message}`;
}

export function isGzip(start: Buffer): boolean {
  return start[0] === 0x1f && start[1] === 0x8b;
}

/**
 * Reads a whole text file or pipe, plain or gzipped.
 *
 * @param accepted - The size that the refusal of a larger file asks for.
 * @throws InputError if the file is unreadable, larger than `maxBytes`, or not text.
 */
export async function readText(path: string, maxBytes = MAX_BYTES, accepted = 'less'): Promise<string> {
  const text = decode(await readUnpacked(path, maxBytes, accepted));
  if (text.trim() === '') throw new InputError('is empty');
  return text.normalize('NFC');
}

async function readUnpacked(path: string, maxBytes: number, accepted: string): Promise<Buffer> {
  try {
    const stored = await buffer(createReadStream(rereadablePath(path, maxBytes), { end: maxBytes }));
    if (stored.length <= maxBytes) return isGzip(stored) ? gunzipSync(stored, { maxOutputLength: maxBytes }) : stored;
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    // Too much unpacked data is a RangeError.
    if (!(error instanceof RangeError)) throw new InputError(whyUnreadable(error), { cause: error });
  }
  throw new InputError(`is larger than ${Math.floor(maxBytes / MIB)} MiB; accepted: ${accepted}`);
}
