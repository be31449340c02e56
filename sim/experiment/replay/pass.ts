import type { Tap } from '../cluster/tap.ts';
import { PartFailure } from '../custom/part-failure.ts';
import type { Act, TrialWatcher } from '../observation/watcher.ts';
import { runTrial } from '../trial.ts';
import type { Trial } from '../trial-input.ts';
import { UserError } from '../user-error.ts';

/** Whoever sits in front of a replay: a console, and perhaps a debugger. */
export interface Audience extends Pick<TrialWatcher, 'onProgress'> {
  /** The first pass has found what was asked for, and the second begins. */
  onFound?(): void;
  /** Runs a call that was asked for. `code` is the algorithm's own function that `call` will reach. */
  attend?<Result>(call: () => Result, act: Act | undefined, code: unknown): Result;
}

/** The function behind a method, past the guard of a custom algorithm. */
export function codeOf<Part extends object>(part: Part, method: keyof Part): unknown {
  return Reflect.get('unguarded' in part ? Object(part.unguarded) : part, method);
}

/**
 * One playing of a trial. A replay takes two: which call is the last before a moment, or which request the slowest, is
 * known only afterwards.
 */
export abstract class Pass {
  act: Act | undefined;
  /** Of the whole trial; null unless it reached its end. */
  fingerprint: string | null = null;
  failure: PartFailure | undefined;
  protected abstract readonly tap: Tap;
  #isStopped = false;

  get nowMs(): number | null {
    return this.act?.kernel.reportMs ?? null;
  }

  async play({ variant, ...trial }: Trial, audience: Audience): Promise<this> {
    // Neither changes an event.
    const { followRequests, checks, ...rest } = variant.scenario;
    const scenario = { ...rest, checks: { ...checks, determinism: false } };
    const watcher: TrialWatcher = {
      tap: this.tap,
      onAct: (act) => {
        this.onAct?.(act);
        this.act = act;
      },
      onProgress: (activity, share) => {
        audience.onProgress?.(activity, share);
        this.onStep?.();
      },
    };
    try {
      this.fingerprint = (await runTrial({ ...trial, variant: { ...variant, scenario } }, watcher)).fingerprint;
    } catch (error) {
      if (this.#isStopped) return this;
      if (!(error instanceof PartFailure)) throw error;
      this.failure = error;
    }
    return this;
  }

  /** `this.act` is still the one that ends. */
  protected onAct?(next: Act | undefined): void;

  /** A chance to {@link stop}. */
  protected onStep?(): void;

  protected stop(): never {
    this.#isStopped = true;
    throw new Error('the replay has seen enough');
  }
}

export function notRepeatable({ variant, seed }: Trial): UserError {
  return new UserError(
    `variant ${variant.name}, seed ${seed}: the trial took another course when it was played again, so it cannot ` +
      'be replayed; accepted: custom code that keeps all its state inside create',
  );
}
