import { isAscii } from 'node:buffer';
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { PassThrough, pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { InputError } from '../../../input/input-error.ts';
import { encodingOf, foreignFile, whyUnreadable } from '../../../input/text.ts';
import { TrafficError } from '../../traffic-error.ts';
import { JsonObjects } from './json-objects.ts';
import { LineDecoder } from './line-decoder.ts';

/** A file with a longer line is not text. */
const MAX_LINE_LENGTH = 4 * 1024 * 1024;

/** Chunks of this size are read in half the time of Node's default chunks. */
const CHUNK_BYTES = 256 * 1024;

export interface FileDigest {
  readonly bytes: number;
  /** SHA-256 of the file as stored on disk, in hex. */
  readonly sha256: string;
  /** True if the last line is unterminated: the file may be truncated. */
  readonly isOpen?: boolean;
}

export interface LineOptions {
  /** Name of the file in messages. */
  readonly name?: string;
  /**
   * Called with the beginning of the content. Returns the length of a record if that is binary: records then replace
   * lines, with one character per byte.
   */
  readonly recordBytesOf?: (start: string) => number | undefined;
  /** Called with the share of the file that has been read, from 0 to 1. */
  readonly onProgress?: ((share: number) => void) | undefined;
}

/**
 * The lines of a text file, plain or gzip (recognised by its first bytes), as arrays of lines; memory does not
 * grow with the file. Encodings and line ends are those of `LineDecoder`; an empty line is an empty string.
 *
 * @returns after the last line, the digest of the file
 * @throws TrafficError if the file can't be read to its end, or is neither text nor records
 */
export async function* readLines(
  path: string,
  options: LineOptions = {},
): AsyncGenerator<readonly string[], FileDigest> {
  const { name = path, recordBytesOf, onProgress } = options;
  const { isGzip, size } = await inspectFile(path, name);
  const file = createReadStream(path, { highWaterMark: CHUNK_BYTES });
  const hash = createHash('sha256');
  let bytes = 0;
  file.on('data', (chunk) => {
    hash.update(chunk);
    bytes += chunk.length;
  });
  // The callback can ignore errors, because they also end the iteration below.
  const unpacked = isGzip ? createGunzip({ chunkSize: CHUNK_BYTES }) : new PassThrough();
  const content: AsyncIterable<Buffer> = pipeline(file, unpacked, () => {});
  let pieces: LineDecoder | JsonObjects | Records | undefined;
  let count = 0;
  try {
    for await (const chunk of content) {
      pieces ??= splitterFor(chunk, recordBytesOf);
      const lines = pieces.take(chunk);
      if (pieces.restLength > MAX_LINE_LENGTH) {
        throw new TrafficError(
          `${describePosition(name, count)} has a line of more than ${MAX_LINE_LENGTH} characters; accepted: lines of text`,
        );
      }
      count += lines.length;
      onProgress?.(bytes / size);
      yield lines;
    }
  } catch (error) {
    throw toTrafficError(error, name, count);
  }
  const last = pieces?.end();
  if (last !== undefined && pieces instanceof Records)
    throw new TrafficError(`trace ${name} ends in the middle of its record ${count + 1}: it is cut short`);
  if (last !== undefined) yield [last];
  return { bytes, sha256: hash.digest('hex'), isOpen: last !== undefined };
}

/** Splits binary content into records of equal length, one character per byte. */
class Records {
  readonly #bytes: number;
  #rest = '';

  constructor(bytes: number) {
    this.#bytes = bytes;
  }

  get restLength(): number {
    return this.#rest.length;
  }

  take(chunk: Buffer): string[] {
    const records = splitByLength(this.#rest + chunk.toString('latin1'), this.#bytes);
    this.#rest = records.pop() ?? '';
    return records;
  }

  end(): string | undefined {
    return this.#rest === '' ? undefined : this.#rest;
  }
}

/** Chooses how to split a file into lines, JSON objects or binary records, from its first bytes. */
function splitterFor(start: Buffer, recordBytesOf: LineOptions['recordBytesOf']): LineDecoder | JsonObjects | Records {
  const encoding = encodingOf(start);
  if (encoding.startsWith('utf-16')) return new LineDecoder(encoding);
  const recordBytes = recordBytesOf?.(start.toString('latin1'));
  if (recordBytes !== undefined) return new Records(recordBytes);
  // A log may begin with the letters of another format's signature, but such a file is not all ASCII.
  const foreign = isAscii(start) && !start.includes(0) ? undefined : foreignFile(start);
  if (foreign !== undefined) throw new InputError(foreign);
  if (JsonObjects.fits(start.toString())) return new JsonObjects();
  // Spreadsheets on a Mac can still end lines with CR alone.
  return new LineDecoder(encoding, start.includes('\r') && !start.includes('\n') ? '\r' : '\n');
}

/** Splits text into pieces of `length` characters. The last element is the remainder, which may be empty. */
export function splitByLength(text: string, length: number): string[] {
  const pieces: string[] = [];
  for (let at = 0; at + length <= text.length; at += length) pieces.push(text.slice(at, at + length));
  pieces.push(text.slice(pieces.length * length));
  return pieces;
}

async function inspectFile(path: string, name: string): Promise<{ readonly isGzip: boolean; readonly size: number }> {
  try {
    const file = await open(path, 'r');
    try {
      const found = await file.stat();
      if (found.isDirectory()) throw new TrafficError(`trace ${name} is a directory; accepted: a file`);
      const { buffer, bytesRead } = await file.read(Buffer.alloc(2), 0, 2, 0);
      return { isGzip: bytesRead === 2 && buffer.readUInt16BE(0) === 0x1f8b, size: found.size };
    } finally {
      await file.close();
    }
  } catch (error) {
    throw toTrafficError(error, name, 0);
  }
}

function describePosition(name: string, lines: number): string {
  return `trace ${name}${lines > 0 ? `, after line ${lines},` : ''}`;
}

/** Turns Node's error into a message that says what is wrong with the file. */
function toTrafficError(error: unknown, name: string, lines: number): unknown {
  if (!(error instanceof Error) || error instanceof TrafficError) return error;
  if (error instanceof InputError)
    return new TrafficError(
      lines > 0 ? `${describePosition(name, lines)} ${error.what}` : `trace ${error.about(name)}`,
    );
  return new TrafficError(`${describePosition(name, lines)} ${whyUnreadable(error)}`, { cause: error });
}
