import { propertiesOf } from '../../base/collections.ts';
import { UserError } from '../../base/errors.ts';
import type { ClusterInterceptors } from '../cluster/tap.ts';
import { PluginError } from '../custom/plugin-error.ts';
import type { Subrun, TrialWatcher } from '../observation/watcher.ts';
import { runTrial } from '../trial.ts';
import type { Trial } from '../trial-input.ts';

/** The hooks through which a replay reports to the console and, if there is one, to a debugger. */
export interface ReplayHooks extends Pick<TrialWatcher, 'onProgress'> {
  /** Called when the first pass has found the requested call, before the second pass begins. */
  onFound?(): void;
  /** Runs the requested call. `code` is the algorithm's own function that `call` will reach, for a breakpoint. */
  runRequestedCall?<Result>(call: () => Result, subrun: Subrun | undefined, code: unknown): Result;
}

/** The author's own function for a method of an algorithm, without the wrapper that checks custom code. */
export function unwrapPluginMethod<Part extends object>(part: Part, method: keyof Part): unknown {
  return Reflect.get('unguarded' in part ? propertiesOf(part.unguarded) : part, method);
}

/**
 * One pass of a replay over a trial. A replay takes two, because the last call before a given time, or the slowest
 * request, is known only after the first pass.
 */
export abstract class ReplayPass {
  subrun: Subrun | undefined;
  /** The fingerprint of the whole trial; null unless the pass reached the trial's end. */
  fingerprint: string | null = null;
  failure: PluginError | undefined;
  protected abstract readonly tap: ClusterInterceptors;
  #isStopped = false;

  get nowMs(): number | null {
    return this.subrun?.kernel.reportMs ?? null;
  }

  async play({ variant, ...trial }: Trial, hooks: ReplayHooks): Promise<this> {
    // Request tracing and the determinism check are switched off; neither affects the trial's events.
    const { followRequests, checks, ...rest } = variant.scenario;
    const scenario = { ...rest, checks: { ...checks, determinism: false } };
    const watcher: TrialWatcher = {
      tap: this.tap,
      onSubrun: (subrun) => {
        this.onSubrun?.(subrun);
        this.subrun = subrun;
      },
      onProgress: (activity, share) => {
        hooks.onProgress?.(activity, share);
        this.onStep?.();
      },
    };
    try {
      this.fingerprint = (await runTrial({ ...trial, variant: { ...variant, scenario } }, watcher)).fingerprint;
    } catch (error) {
      if (this.#isStopped) return this;
      if (!(error instanceof PluginError)) throw error;
      this.failure = error;
    }
    return this;
  }

  /** Called between subruns, while `this.subrun` is still the subrun that is ending. */
  protected onSubrun?(next: Subrun | undefined): void;

  /** Called at each progress report, so that a subclass can {@link stop} the pass. */
  protected onStep?(): void;

  protected stop(): never {
    this.#isStopped = true;
    throw new Error('the replay has seen enough');
  }
}

export function notRepeatableError({ variant, seed }: Trial): UserError {
  return new UserError(
    `variant ${variant.name}, seed ${seed}: the trial took another course when it was played again, so it cannot ` +
      'be replayed; accepted: custom code that keeps all its state inside create',
  );
}
