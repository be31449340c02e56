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
  readonly #passed = new AbortController();
  readonly #timer: NodeJS.Timeout;

  /** @param workedMs - Processor time of this process, over all threads. */
  constructor(limitMs: number, workedMs: () => number = processorMs) {
    const startMs = workedMs();
    let rounds = 0;
    this.#timer = setInterval(() => {
      rounds += 1;
      if (workedMs() - startMs >= limitMs / 2 || rounds === MAX_ROUNDS) this.#passed.abort();
    }, limitMs);
  }

  /** Aborted when the trial is taken to hang. */
  get signal(): AbortSignal {
    return this.#passed.signal;
  }

  lift(): void {
    clearInterval(this.#timer);
  }
}
