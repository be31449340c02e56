/**
 * After this many periods without enough processor time the trial counts as hung anyway: it is blocked, not starved.
 */
const MAX_ROUNDS = 20;

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/**
 * Detects a hung trial: the limit has passed, and this process had the processor for at least half of it. So a busy
 * machine does not count against the store.
 */
export class TrialLimit {
  readonly #expired = new AbortController();
  readonly #timer: NodeJS.Timeout;

  /** @param readProcessorMs - Processor time of this process, over all threads. */
  constructor(limitMs: number, readProcessorMs: () => number = processorMs) {
    const startMs = readProcessorMs();
    let rounds = 0;
    this.#timer = setInterval(() => {
      rounds += 1;
      if (readProcessorMs() - startMs >= limitMs / 2 || rounds === MAX_ROUNDS) this.#expired.abort();
    }, limitMs);
  }

  /** This signal is aborted when the trial counts as hung. */
  get signal(): AbortSignal {
    return this.#expired.signal;
  }

  cancel(): void {
    clearInterval(this.#timer);
  }
}
