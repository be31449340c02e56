const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const OPEN = 0x7b;
const CLOSE = 0x7d;
const LIST = 0x5b;
/** Allowed between objects: blanks, the array's commas and brackets, and the byte-order marks of joined files. */
const BETWEEN = ' \t\r\n,[]\ufeff';

/** Beginning of a file that is not JSON lines: one array, or indented objects. */
const START = /^\s*(?:\[\s*\{|\{\s*\n)/;
/** CloudTrail and Azure put their array into an object. */
const ENVELOPE = /^\{\s*"records"\s*:\s*\[/i;

/** Splits a JSON array, or of a sequence of indented objects, into the texts of its objects. */
export class JsonObjects {
  #rest = '';
  /** Position up to which the rest has been scanned, and the nesting there. */
  #at = 0;
  #depth = 0;
  #isInText = false;
  #isInEnvelope = false;

  static fits(start: string): boolean {
    return START.test(start) || ENVELOPE.test(start);
  }

  get restLength(): number {
    return this.#rest.length;
  }

  take(chunk: string): string[] {
    const text = this.#rest + chunk;
    const objects: string[] = [];
    let from = 0;
    let at = this.#at;
    for (; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (this.#isInText) {
        if (code === BACKSLASH) at++;
        else if (code === QUOTE) this.#isInText = false;
      } else if (code === QUOTE) this.#isInText = true;
      else if (code === OPEN) this.#depth++;
      else if (code === LIST && this.#depth === 1 && ENVELOPE.test(text.slice(from, at + 1))) {
        [this.#depth, this.#isInEnvelope, from] = [0, true, at + 1];
      } else if (code === CLOSE && from === at && this.#isInEnvelope) [this.#isInEnvelope, from] = [false, at + 1];
      else if (code === CLOSE && --this.#depth <= 0) {
        this.#depth = 0;
        objects.push(text.slice(from, at + 1));
        from = at + 1;
      } else if (from === at && BETWEEN.includes(text.charAt(at))) from++;
    }
    this.#at = at - from;
    this.#rest = text.slice(from);
    return objects;
  }

  /** The unterminated last object; undefined if there is none. */
  end(): string | undefined {
    return this.#rest === '' ? undefined : this.#rest;
  }
}
