import { Column, growingBuffer, sharedArray } from './column.ts';

const STEP_BYTES = 1 << 20;
const MIN_SLOTS = 1 << 10;
/** Each stored text has a header of two words: its number, and its length in bytes. */
const HEADER_WORDS = 2;

/** A list of strings, indexed from 0. */
export interface Names extends Iterable<string> {
  readonly length: number;
  at(index: number): string | undefined;
}

/** Gives back its methods to a list that another thread has sent. */
export function reviveNames(received: Names): Names {
  return 'stored' in received ? new SharedNames(received.stored as SharedNames['stored']) : received;
}

/** The texts of a closed {@link NameTable}, in memory that threads share. */
class SharedNames implements Names {
  /** A private field would not be sent to another thread. */
  readonly stored: Readonly<Record<'words' | 'heads', Int32Array>>;

  constructor(stored: SharedNames['stored']) {
    this.stored = stored;
  }

  get length(): number {
    return this.stored.heads.length;
  }

  at(index: number): string | undefined {
    return textAt(this.stored.words, this.stored.heads[index] ?? -1);
  }

  *[Symbol.iterator](): Generator<string> {
    for (let i = 0; i < this.length; i++) yield this.at(i) ?? '';
  }
}

function textAt(words: Int32Array, head: number): string | undefined {
  return head < 0 ? undefined : Buffer.from(words.buffer, 4 * (head + HEADER_WORDS), words[head + 1] ?? 0).toString();
}

/**
 * Numbers distinct texts in order of appearance. They are kept as UTF-8 outside of V8's heap: millions of keys would
 * fill that heap, and substrings of lines would keep the lines alive.
 */
export class NameTable {
  readonly #buffer = growingBuffer();
  /** The stored texts, each with a header and padded with zeros to whole words. The view grows with its buffer. */
  readonly #words = new Int32Array(this.#buffer);
  #usedWords = 0;
  /** For each text, the position of its header in words. */
  readonly #heads = new Column(Int32Array);
  /** Hash table with open addressing: pairs of a head's position plus 1 and the text's hash. At most half full. */
  #slots = new Int32Array(2 * MIN_SLOTS);
  /** The text that is looked up, encoded like a stored one, without a head. */
  #sought = new Int32Array(1 << 10);
  #soughtBytes = 0;

  get length(): number {
    return this.#heads.length;
  }

  /** The text's number; a new text gets the next one. */
  numberOf(text: string): number {
    const hash = this.#encodeAndHash(text);
    const slot = this.#slotOf(hash);
    const known = this.#slots[slot] ?? 0;
    if (known > 0) return this.#words[known - 1] ?? 0;
    const number = this.length;
    const head = this.#storeSought(number);
    this.#heads.push(head);
    this.#slots[slot] = head + 1;
    this.#slots[slot + 1] = hash;
    if (4 * this.length >= this.#slots.length) this.#doubleSlots();
    return number;
  }

  /** The text's number, -1 if it has none. */
  find(text: string): number {
    const known = this.#slots[this.#slotOf(this.#encodeAndHash(text))] ?? 0;
    return known > 0 ? (this.#words[known - 1] ?? 0) : -1;
  }

  at(index: number): string | undefined {
    return textAt(this.#words, this.#heads.get(index));
  }

  /** Moves the texts to shared memory, and frees the table. No lookup may follow. */
  close(): Names {
    this.#slots = new Int32Array(0);
    const words = sharedArray(Int32Array, this.#usedWords);
    words.set(this.#words.subarray(0, this.#usedWords));
    this.#buffer.resize(0);
    return new SharedNames({ words, heads: this.#heads.take(this.length) });
  }

  /** Encodes the text to look up, and returns its hash. */
  #encodeAndHash(text: string): number {
    // A character takes three bytes at the most.
    if (3 * text.length > 4 * (this.#sought.length - 1)) this.#sought = new Int32Array(2 * text.length);
    const sought = this.#sought;
    const length = text.length;
    let all = 0;
    let word = 0;
    for (let at = 0; at < length; at++) {
      const code = text.charCodeAt(at);
      all |= code;
      word |= code << (8 * (at & 3));
      if ((at & 3) === 3) {
        sought[at >> 2] = word;
        word = 0;
      }
    }
    sought[length >> 2] = word;
    this.#soughtBytes = all < 128 ? length : this.#encodeUnicode(text);
    let hash = this.#soughtBytes;
    for (let at = 0; 4 * at < this.#soughtBytes; at++) hash = mixStep(hash ^ (sought[at] ?? 0));
    return hash;
  }

  #encodeUnicode(text: string): number {
    const bytes = Buffer.from(this.#sought.buffer);
    const length = bytes.write(text);
    bytes.fill(0, length, length + 4);
    return length;
  }

  /** The slot of the text that is looked up, or the free slot for it. */
  #slotOf(hash: number): number {
    const slots = this.#slots;
    const mask = slots.length - 1;
    let slot = (2 * hash) & mask;
    for (;;) {
      const known = slots[slot] ?? 0;
      if (known === 0 || (slots[slot + 1] === hash && this.#isSought(known - 1))) return slot;
      slot = (slot + 2) & mask;
    }
  }

  #isSought(head: number): boolean {
    const words = this.#words;
    if (words[head + 1] !== this.#soughtBytes) return false;
    for (let at = 0; 4 * at < this.#soughtBytes; at++) {
      if (words[head + HEADER_WORDS + at] !== this.#sought[at]) return false;
    }
    return true;
  }

  /** Stores the text that was looked up, and returns its head's position. */
  #storeSought(number: number): number {
    const head = this.#usedWords;
    const count = (this.#soughtBytes + 3) >>> 2;
    this.#usedWords += HEADER_WORDS + count;
    if (4 * this.#usedWords > this.#buffer.byteLength)
      this.#buffer.resize(STEP_BYTES * Math.ceil((4 * this.#usedWords) / STEP_BYTES));
    this.#words[head] = number;
    this.#words[head + 1] = this.#soughtBytes;
    this.#words.set(this.#sought.subarray(0, count), head + HEADER_WORDS);
    return head;
  }

  #doubleSlots(): void {
    const old = this.#slots;
    const slots = new Int32Array(2 * old.length);
    const mask = slots.length - 1;
    for (let i = 0; i < old.length; i += 2) {
      const known = old[i] ?? 0;
      if (known === 0) continue;
      const hash = old[i + 1] ?? 0;
      let slot = (2 * hash) & mask;
      while (slots[slot] !== 0) slot = (slot + 2) & mask;
      slots[slot] = known;
      slots[slot + 1] = hash;
    }
    this.#slots = slots;
  }
}

/** A step of Chris Wellons' `lowbias32`. */
function mixStep(hash: number): number {
  const half = Math.imul(hash ^ (hash >>> 16), 0x21f0aaad);
  return half ^ (half >>> 15);
}
