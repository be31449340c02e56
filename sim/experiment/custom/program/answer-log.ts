import { murmur3 } from '../../../algorithms/hashes/hash.ts';

/** Bounds the memory. A later difference still shows in the fingerprint, but without its call. */
const MAX_CALLS = 1_000_000;

/** Compares the answers of a process with those of the one before it, for as long as both got the same calls. */
export class AnswerLog {
  readonly #calls: number[] = [];
  readonly #answers: number[] = [];

  /** Notes the answer to the call at `position`, counted from 0 in each process. False if it was another before. */
  agrees(position: number, calls: string, answer: unknown): boolean {
    if (position >= MAX_CALLS) return true;
    const asked = murmur3(calls, 0);
    const answered = murmur3(JSON.stringify(answer), 0);
    if (this.#calls[position] === asked) return this.#answers[position] === answered;
    if (position < this.#calls.length) this.#calls.length = position;
    this.#calls[position] = asked;
    this.#answers[position] = answered;
    return true;
  }
}
