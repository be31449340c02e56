import type { TrialRequest, WorkerMessage } from '../model/simulator.ts';

/** Runs one trial at a time in a Web Worker. An idle worker is kept, since its code is compiled by then. */
export class TrialWorker {
  readonly #script: string;
  #worker: Worker | undefined;
  #listener: ((message: WorkerMessage) => void) | undefined;

  /** @param script - The address of the simulator. */
  constructor(script: string) {
    this.#script = script;
  }

  run(request: TrialRequest, listener: (message: WorkerMessage) => void): void {
    this.stop();
    this.#listener = listener;
    this.#worker ??= this.#start();
    this.#worker.postMessage(request);
  }

  /** A trial never yields, so only the end of its worker stops it. */
  stop(last: WorkerMessage = { kind: 'stopped' }): void {
    if (this.#listener === undefined) return;
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#onMessage(last);
  }

  #start(): Worker {
    const worker = new Worker(this.#script);
    // What an ended worker has sent may still arrive.
    worker.addEventListener('message', ({ data }) => worker === this.#worker && this.#onMessage(data));
    worker.addEventListener('error', ({ message }) => {
      if (worker === this.#worker) this.stop({ kind: 'failed', why: message || 'the browser starts no Web Worker' });
    });
    return worker;
  }

  #onMessage(message: WorkerMessage): void {
    const listener = this.#listener;
    if (['done', 'failed', 'stopped'].includes(message.kind)) this.#listener = undefined;
    listener?.(message);
  }
}
