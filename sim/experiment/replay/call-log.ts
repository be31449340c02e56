import { messageOf } from '../user-error.ts';
import type { Call } from './findings.ts';
import type { Audience, Pass } from './pass.ts';

type Clock = Pick<Pass, 'act' | 'nowMs'> & { isPast(): boolean };

/** Numbers the calls of one algorithm. The first pass finds the last before the moment, and the second copies it. */
export class CallLog<Copy extends Call> {
  /** The number of the last call that took effect or failed. */
  last: number | undefined;
  copy: Copy | null = null;
  #count = 0;
  readonly #clock: Clock;
  readonly #wanted: number | undefined;
  readonly #audience: Audience;

  constructor(clock: Clock, wanted: number | undefined, audience: Audience) {
    this.#clock = clock;
    this.#wanted = wanted;
    this.#audience = audience;
  }

  isPast(): boolean {
    return this.#clock.isPast();
  }

  /** A call begins. */
  open(copyInput: (atMs: number | null) => Copy) {
    const number = this.#count++;
    const copy = number === this.#wanted ? copyInput(this.#clock.nowMs) : undefined;
    this.copy = copy ?? this.copy;
    return {
      copy,
      takeEffect: () => {
        if (!this.isPast() && this.#clock.act !== undefined) this.last = number;
      },
      run: <Result>(call: () => Result, code?: unknown): Result => {
        if (this.isPast()) return call();
        try {
          return copy && this.#audience.attend ? this.#audience.attend(call, this.#clock.act, code) : call();
        } catch (error) {
          this.last = number;
          if (copy) copy.failure = messageOf(error);
          throw error;
        }
      },
    };
  }
}
