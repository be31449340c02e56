import { murmur3 } from '../../../algorithms/hashes/hash.ts';

/**
 * Limits the memory of the answer log. Nondeterminism in later calls still changes the fingerprint, but the call is not
 * named.
 */
const MAX_CALLS = 1_000_000;

/**
 * Detects nondeterminism in a program: compares each process's answers with the previous process's, for as long as both
 * got the same calls.
 */
export class ProgramDeterminismCheck {
  readonly #calls: number[] = [];
  readonly #answers: number[] = [];

  /**
   * Records the answer to the call at `position`, counted from 0 in each process. Returns false if the previous process
   * answered the same calls differently.
   */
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
