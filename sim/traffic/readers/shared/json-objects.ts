const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const OPEN = 0x7b;
const CLOSE = 0x7d;
const LIST = 0x5b;
/** Allowed between objects: blanks, the array's commas and brackets, a leading byte-order mark. */
const BETWEEN = Buffer.from(' \t\r\n,[]\ufeff');

/** Beginning of a file that is not JSON lines: one array, or indented objects. */
const START = /^\s*(?:\[\s*\{|\{\s*\n)/;
/** CloudTrail and Azure put their array into an object. */
const ENVELOPE = /^\{\s*"records"\s*:\s*\[/i;

/** Splits the bytes of a JSON array, or of a sequence of indented objects, into the texts of its objects. */
export class JsonObjects {
  #rest: Buffer = Buffer.alloc(0);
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

  take(chunk: Buffer): string[] {
    const bytes = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
    const objects: string[] = [];
    let from = 0;
    let at = this.#at;
    for (; at < bytes.length; at++) {
      const byte = bytes[at] ?? 0;
      if (this.#isInText) {
        if (byte === BACKSLASH) at++;
        else if (byte === QUOTE) this.#isInText = false;
      } else if (byte === QUOTE) this.#isInText = true;
      else if (byte === OPEN) this.#depth++;
      else if (byte === LIST && this.#depth === 1 && ENVELOPE.test(bytes.toString('latin1', from, at + 1))) {
        [this.#depth, this.#isInEnvelope, from] = [0, true, at + 1];
      } else if (byte === CLOSE && from === at && this.#isInEnvelope) [this.#isInEnvelope, from] = [false, at + 1];
      else if (byte === CLOSE && --this.#depth <= 0) {
        this.#depth = 0;
        objects.push(bytes.toString('utf8', from, at + 1));
        from = at + 1;
      } else if (from === at && BETWEEN.includes(byte)) from++;
    }
    this.#at = at - from;
    this.#rest = bytes.subarray(from);
    return objects;
  }

  /** The unterminated last object; undefined if there is none. */
  end(): string | undefined {
    return this.#rest.length === 0 ? undefined : this.#rest.toString();
  }
}
