import { messageOf } from '../../base/errors.ts';
import type { ReplayHooks, ReplayPass } from './pass.ts';
import type { AlgorithmCall } from './result.ts';

type Clock = Pick<ReplayPass, 'subrun' | 'nowMs'> & { isPast(): boolean };

/**
 * Numbers the calls of one algorithm during a replay. The first pass finds the last call before the requested time, and
 * the second pass copies that call's input and result.
 */
export class CallCapture<Copy extends AlgorithmCall> {
  /** The number of the last call that took effect or failed. */
  last: number | undefined;
  copy: Copy | null = null;
  #count = 0;
  readonly #clock: Clock;
  readonly #wanted: number | undefined;
  readonly #hooks: ReplayHooks;

  constructor(clock: Clock, wanted: number | undefined, hooks: ReplayHooks) {
    this.#clock = clock;
    this.#wanted = wanted;
    this.#hooks = hooks;
  }

  isPast(): boolean {
    return this.#clock.isPast();
  }

  /** Registers a new call, and returns handles to run it and to mark that it took effect. */
  open(copyInput: (atMs: number | null) => Copy) {
    const number = this.#count++;
    const copy = number === this.#wanted ? copyInput(this.#clock.nowMs) : undefined;
    this.copy = copy ?? this.copy;
    return {
      copy,
      takeEffect: () => {
        if (!this.isPast() && this.#clock.subrun !== undefined) this.last = number;
      },
      run: <Result>(call: () => Result, code?: unknown): Result => {
        if (this.isPast()) return call();
        try {
          return copy && this.#hooks.runRequestedCall
            ? this.#hooks.runRequestedCall(call, this.#clock.subrun, code)
            : call();
        } catch (error) {
          this.last = number;
          if (copy) copy.failure = messageOf(error);
          throw error;
        }
      },
    };
  }
}
