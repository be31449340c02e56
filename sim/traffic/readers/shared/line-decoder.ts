import { isAscii, isUtf8 } from 'node:buffer';
import { InputError } from '../../../input/input-error.ts';
import type { Encoding } from '../../../input/text.ts';

const BYTE_ORDER_MARK = Buffer.from([0xef, 0xbb, 0xbf]);

/**
 * Splits the bytes of a text into lines, which end with LF or CRLF. A line that is not valid UTF-8 is read as latin-1,
 * which old servers write.
 */
export class LineDecoder {
  /** The unterminated line: as bytes, for UTF-16 as text. */
  #rest: Buffer = Buffer.alloc(0);
  #wideRest = '';
  readonly #wide: InstanceType<typeof TextDecoder> | undefined;
  #isAtStart = true;

  readonly #lineEnd: string;

  /** @param lineEnd of a text in UTF-8 or latin-1 */
  constructor(encoding: Encoding, lineEnd = '\n') {
    this.#lineEnd = lineEnd;
    if (encoding === 'utf-16le' || encoding === 'utf-16be') this.#wide = new TextDecoder(encoding);
  }

  /** Length of the unterminated line. */
  get restLength(): number {
    return this.#rest.length + this.#wideRest.length;
  }

  /** Appends bytes, and returns the lines that they complete. @throws InputError if they are not text */
  take(chunk: Buffer): string[] {
    const wide = this.#wide?.decode(chunk, { stream: true });
    if (wide?.includes('\0') ?? chunk.includes(0))
      throw new InputError('holds binary data; accepted: lines of text, or a binary format that is known');
    if (wide !== undefined) {
      const lines = (this.#wideRest + wide).split('\n');
      this.#wideRest = lines.pop() ?? '';
      return lines.map(withoutCarriageReturn);
    }
    const from = this.#isAtStart && chunk.subarray(0, 3).equals(BYTE_ORDER_MARK) ? 3 : 0;
    this.#isAtStart = false;
    const end = chunk.lastIndexOf(this.#lineEnd);
    const ended = chunk.subarray(from, Math.max(from, end));
    const rest = this.#rest;
    this.#rest = end < 0 ? Buffer.concat([rest, chunk.subarray(from)]) : chunk.subarray(end + 1);
    return end < 0 ? [] : linesOf(rest.length === 0 ? ended : Buffer.concat([rest, ended]), this.#lineEnd);
  }

  /** The unterminated last line; undefined if there is none. */
  end(): string | undefined {
    const last = this.#wide === undefined ? linesOf(this.#rest, this.#lineEnd).join('') : this.#wideRest;
    return last === '' ? undefined : withoutCarriageReturn(last);
  }
}

function linesOf(bytes: Buffer, lineEnd: string): string[] {
  const isPlain = isAscii(bytes);
  const text = bytes.toString(isPlain || !isUtf8(bytes) ? 'latin1' : 'utf8');
  const lines = text.split(lineEnd);
  const ended = text.includes('\r') ? lines.map(withoutCarriageReturn) : lines;
  // If some line is not valid UTF-8, each line is decoded alone, so that the result does not depend on where chunks
  // end.
  return isPlain || isUtf8(bytes) ? ended : ended.map(decodeLine);
}

function decodeLine(latin1: string): string {
  const bytes = Buffer.from(latin1, 'latin1');
  return isUtf8(bytes) ? bytes.toString() : latin1;
}

function withoutCarriageReturn(line: string): string {
  return line.endsWith('\r') ? line.slice(0, -1) : line;
}
