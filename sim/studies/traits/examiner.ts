import { setFlagsFromString } from 'node:v8';
import type { MeasuredTrait } from '../../../reports/traits/grade.ts';
import { itemAt } from '../../base/collections.ts';
import { messageOf } from '../../base/errors.ts';
import { createWatchdogState } from '../../experiment/custom/call-guard.ts';
import { CALL_CPU_LIMIT_MS, watchForHang } from '../../experiment/custom/hang-watch.ts';
import { v8FlagsIfSupported } from '../../experiment/platform.ts';
import { WorkerPool } from '../../experiment/runner/worker-pool.ts';
import { formatTimeLimit } from '../../experiment/watchdog/time-budget.ts';
import { failedTraits } from './measure.ts';
import type { Kind, ObservedInputs, Source, Task, TraitReply, TraitRequest } from './worker.ts';

export const TRAITS_WORKER = 'sim/studies/traits/worker.ts';
/**
 * V8's background compiler is turned off: it allocates and frees up to 400 kB at any time, and lags on a busy machine.
 */
const V8_FLAGS = v8FlagsIfSupported(['--no-concurrent-recompilation']);
/** Each hang costs the full call time-out, so an algorithm is given up after this many hangs. */
const MAX_HANGS = 2;

/** Measures algorithms on a worker thread, and replaces the thread if an algorithm hangs or runs out of memory. */
export class Examiner {
  readonly #interrupt: AbortSignal;
  #thread: Promise<WorkerPool<Task, TraitReply<unknown>>> | undefined;
  #watchdogState = createWatchdogState();
  #lostThreads = 0;

  constructor(interrupt: AbortSignal) {
    this.#interrupt = interrupt;
    for (const flag of V8_FLAGS) setFlagsFromString(flag);
  }

  /** Loads the algorithm, and says whether it is shipped, a module or an external program. */
  kindOf(source: Source): Promise<TraitReply<Kind>> {
    return this.#ask(source, 'kind');
  }

  async traitsOf(source: Source): Promise<readonly MeasuredTrait[]> {
    const traits: MeasuredTrait[] = [];
    const limit = this.#lostThreads + MAX_HANGS;
    let failure = '';
    for (const trait of failedTraits(source.family).keys()) {
      const reply = this.#lostThreads < limit ? await this.#ask<MeasuredTrait>(source, { trait }) : { failure };
      if ('failure' in reply) failure = reply.failure;
      traits.push('answer' in reply ? reply.answer : itemAt(failedTraits(source.family, failure), trait));
    }
    if (this.#thread !== undefined) await this.#ask(source, 'stop');
    return traits;
  }

  /**
   * Also reports what the code loaded and read, so it must be this examiner's first work. `inputs` is undefined if that
   * is not known. Costs are sampled without this, since observing slows each read.
   */
  async observedTraitsOf(source: Source) {
    const lostBefore = this.#lostThreads;
    await this.#ask(source, 'observe');
    const traits = await this.traitsOf(source);
    const reply = this.#lostThreads === lostBefore ? await this.#ask<ObservedInputs>(source, 'inputs') : undefined;
    return { traits, inputs: reply !== undefined && 'answer' in reply ? reply.answer : undefined };
  }

  /** One sample of a cost, in ms or bytes. */
  sample(source: Source, cost: string): Promise<TraitReply<number>> {
    return this.#ask(source, { cost });
  }

  /** Ends the worker thread. The next request starts a new thread, which compiles all code afresh. */
  async stop(): Promise<void> {
    const thread = this.#thread;
    this.#thread = undefined;
    this.#watchdogState = createWatchdogState();
    await (await thread)?.destroy();
  }

  async #ask<Answer>(source: Source, question: TraitRequest): Promise<TraitReply<Answer>> {
    this.#interrupt.throwIfAborted();
    this.#thread ??= WorkerPool.of(TRAITS_WORKER, 1);
    const thread = await this.#thread;
    let hang: string | undefined;
    const stop = () => void this.stop();
    const endWatch = watchForHang(this.#watchdogState, CALL_CPU_LIMIT_MS, (call, overrun) => {
      hang = `${call} did not return within ${formatTimeLimit(overrun)}`;
      stop();
    });
    this.#interrupt.addEventListener('abort', stop);
    try {
      return (await thread.run({ source, question, watchdogState: this.#watchdogState })) as TraitReply<Answer>;
    } catch (error) {
      this.#interrupt.throwIfAborted();
      this.#lostThreads++;
      await this.stop();
      return { failure: hang ?? messageOf(error) };
    } finally {
      endWatch();
      this.#interrupt.removeEventListener('abort', stop);
    }
  }
}
