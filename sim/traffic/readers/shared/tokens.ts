import { BadField } from '../format.ts';
import type { LoggedRequest } from '../logged-request.ts';
import type { Field } from './fields.ts';

const BLANK = 32;
const QUOTE = 34;
const BACKSLASH = 92;
const BRACKET = 91;
const BRACE = 123;

/** More fields than any log has. */
const MAX_FIELDS = 64;

/**
 * The fields of a log line: separated by blanks, in "quotes" or [brackets] if they contain any. Stored as positions in
 * the line, since most are never read. Text in {braces} is skipped: HAProxy can be configured to log headers there.
 */
export class Tokens {
  count = 0;
  /** Where each field begins and ends, without its quotes or brackets. */
  readonly #from = new Int32Array(MAX_FIELDS);
  readonly #to = new Int32Array(MAX_FIELDS);
  #line = '';

  /** Splits a line, from `start` on, into at most `most` fields. */
  split(line: string, start: number, most = MAX_FIELDS): void {
    this.#line = line;
    const length = line.length;
    let at = start;
    let count = 0;
    let isRequest = true;
    while (count < most) {
      let first = line.charCodeAt(at);
      while (first === BLANK) first = line.charCodeAt(++at);
      if (at >= length) break;
      let from = at + 1;
      let to = -1;
      if (first === QUOTE) {
        to = closingQuote(line, from, isRequest);
        isRequest = false;
      } else if (first === BRACKET) to = closingBracket(line, ']', from);
      else if (first === BRACE) to = closingBracket(line, '}', from);
      if (to < 0) {
        from = at;
        to = line.indexOf(' ', at);
        if (to < 0) to = length;
      }
      at = to + 1;
      if (first === BRACE) continue;
      this.#from[count] = from;
      this.#to[count] = to;
      count++;
    }
    this.count = count;
  }

  isQuoted(index: number): boolean {
    return index < this.count && this.#line.charCodeAt((this.#from[index] ?? 0) - 1) === QUOTE;
  }

  isBracketed(index: number): boolean {
    return index < this.count && this.#line.charCodeAt((this.#from[index] ?? 0) - 1) === BRACKET;
  }

  text(index: number): string {
    return index < this.count ? this.#line.slice(this.#from[index], this.#to[index]) : '';
  }

  /** Parses the tokens from index `start` on into a request. @throws BadField if one is missing or malformed */
  take(fields: readonly (Field | undefined)[], request: LoggedRequest, start = 0): void {
    for (let i = 0; i < fields.length; i++) {
      const field = fields[i];
      if (field === undefined) continue;
      const at = start + i;
      if (at >= this.count) throw new BadField(field.name, undefined, field.accepted);
      if (!field.take(request, this.#line, this.#from[at] ?? 0, this.#to[at] ?? 0))
        throw new BadField(field.name, this.text(at), field.accepted);
    }
  }
}

/**
 * The quote that ends a field: a blank or the end of the line follows it. Old servers do not escape quotes in a URL, so
 * a quote before a word cannot end the request. A truncated field ends with its line.
 */
function closingQuote(line: string, from: number, isRequest: boolean): number {
  for (let at = line.indexOf('"', from); at >= 0; at = line.indexOf('"', at + 1)) {
    if (at + 1 === line.length) return at;
    if (line.charCodeAt(at + 1) !== BLANK) continue;
    if (line.charCodeAt(at - 1) === BACKSLASH && line.charCodeAt(at - 2) !== BACKSLASH) continue;
    if (!isRequest || !isLetter(line.charCodeAt(at + 2))) return at;
  }
  return line.length;
}

function closingBracket(line: string, bracket: string, from: number): number {
  const at = line.indexOf(bracket, from);
  return at + 1 === line.length || line.charCodeAt(at + 1) === BLANK ? at : -1;
}

function isLetter(code: number): boolean {
  return (code | 32) >= 97 && (code | 32) <= 122;
}
