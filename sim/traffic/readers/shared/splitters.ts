import { InputError } from '../../../input/input-error.ts';
import { Decoder } from '../../../input/text.ts';
import { JsonObjects } from './json-objects.ts';

/** Cuts the chunks of a file into lines, JSON objects or binary records. */
export interface Splitter<Chunk = Buffer> {
  /** The length of the piece that has begun but not ended. */
  readonly restLength: number;
  /** Returns the pieces that this chunk completes. */
  take(chunk: Chunk): string[];
  /** The unterminated last piece; undefined if there is none. */
  end(): string | undefined;
}

/** Go's gob begins with the name and the fields of its type, behind a length that varies. */
const VEGETA_GOB = /^.{4,12}Result.{1,99}BytesOut.*\0/s;

/**
 * Chooses how to split a file from its first bytes.
 *
 * @param recordBytes - The length of a record, if the file has a binary format.
 * @throws InputError if the file is neither text nor records
 */
export function splitterFor(start: Buffer, recordBytes?: number): Splitter {
  if (recordBytes !== undefined) return new Records(recordBytes);
  if (VEGETA_GOB.test(start.toString('latin1')))
    throw new InputError("is Vegeta's binary results; convert it to JSON with vegeta encode");
  const sample = new Decoder(start).decode(start);
  // Spreadsheets on a Mac can still end lines with CR alone.
  const lineEnd = sample.includes('\r') && !sample.includes('\n') ? '\r' : '\n';
  const pieces = JsonObjects.fits(sample) ? new JsonObjects() : new Lines(lineEnd);
  const decoder = new Decoder(start);
  return {
    get restLength() {
      return pieces.restLength;
    },
    take: (chunk) => pieces.take(decoder.decode(chunk)),
    end() {
      // The file may end inside a character.
      pieces.take(decoder.decode(Buffer.alloc(0), true));
      return pieces.end();
    },
  };
}

class Lines implements Splitter<string> {
  readonly #lineEnd: string;
  #rest = '';

  constructor(lineEnd: string) {
    this.#lineEnd = lineEnd;
  }

  get restLength(): number {
    return this.#rest.length;
  }

  take(chunk: string): string[] {
    const text = this.#rest + chunk;
    const lines = text.split(this.#lineEnd);
    this.#rest = lines.pop() ?? '';
    return text.includes('\r') ? lines.map(withoutCarriageReturn) : lines;
  }

  end(): string | undefined {
    return this.#rest === '' ? undefined : withoutCarriageReturn(this.#rest);
  }
}

function withoutCarriageReturn(line: string): string {
  return line.endsWith('\r') ? line.slice(0, -1) : line;
}

/** Splits binary content into records of equal length, one character per byte. */
export class Records implements Splitter {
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

/** Splits text into pieces of `length` characters. The last element is the remainder, which may be empty. */
export function splitByLength(text: string, length: number): string[] {
  const pieces: string[] = [];
  for (let at = 0; at + length <= text.length; at += length) pieces.push(text.slice(at, at + length));
  pieces.push(text.slice(pieces.length * length));
  return pieces;
}
