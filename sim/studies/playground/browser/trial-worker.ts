import type { TrialRequest, WorkerMessage } from '../model/simulator.ts';

/** A trial that is silent for this long counts as stalled. It is not ended, since the machine may only be slow. */
export const STALLED_AFTER_MS = 4_000;

/** Runs one trial at a time in a Web Worker. An idle worker is reused, since its code is already compiled. */
export class TrialWorker {
  readonly #script: string;
  #worker: Worker | undefined;
  #stallTimer: ReturnType<typeof setTimeout> | undefined;
  #listener: ((message: WorkerMessage) => void) | undefined;

  /** @param script - The URL of the simulator's script. */
  constructor(script: string) {
    this.#script = script;
  }

  run(request: TrialRequest, listener: (message: WorkerMessage) => void): void {
    this.stop();
    this.#listener = listener;
    this.#worker ??= this.#start();
    this.#worker.postMessage(request);
  }

  /** A running trial never yields to the event loop, so the only way to stop it is to terminate its worker. */
  stop(last: WorkerMessage = { kind: 'stopped' }): void {
    if (this.#listener === undefined) return;
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#onMessage(last);
  }

  #start(): Worker {
    const worker = new Worker(this.#script);
    // Messages from a terminated worker may still arrive, and are ignored.
    worker.addEventListener('message', ({ data }) => worker === this.#worker && this.#onMessage(data));
    worker.addEventListener('error', ({ message }) => {
      if (worker === this.#worker) this.stop({ kind: 'failed', why: message || 'the browser starts no Web Worker' });
    });
    return worker;
  }

  #onMessage(message: WorkerMessage): void {
    const listener = this.#listener;
    clearTimeout(this.#stallTimer);
    const plugin = message.kind === 'alive' && message.plugin;
    if (plugin) this.#stallTimer = setTimeout(() => listener?.({ kind: 'stalled', plugin }), STALLED_AFTER_MS);
    if (['done', 'failed', 'stopped'].includes(message.kind)) this.#listener = undefined;
    listener?.(message);
  }
}
