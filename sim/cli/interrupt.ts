import { constants } from 'node:os';

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** The most recently received signal, which determines the exit code. */
let received: (typeof SIGNALS)[number] = 'SIGINT';

/** The calls of {@link interruptible} that have not ended. */
let running = 0;
let isAbandoned = false;

/** The exit code after an interrupt, by the shell's convention: 130 after Ctrl-C, 143 after SIGTERM. */
export function interruptExitCode(): number {
  return 128 + constants.signals[received];
}

/** Runs work that Ctrl-C or SIGTERM stops gracefully, keeping finished results. A second signal exits at once. */
export async function interruptible<T>(work: (interrupt: AbortSignal) => Promise<T>): Promise<T> {
  const interrupt = new AbortController();
  const onSignal = (signal: typeof received) => {
    received = signal;
    interrupt.abort();
  };
  for (const signal of SIGNALS) process.once(signal, onSignal);
  running++;
  try {
    return await work(interrupt.signal);
  } finally {
    for (const signal of SIGNALS) process.removeListener(signal, onSignal);
    if (--running === 0 && isAbandoned) process.exit(interruptExitCode());
  }
}

/** Interrupts a command whose result nobody wants any more. The process ends as soon as the work has cleaned up. */
export function abandonCommand(): void {
  isAbandoned = true;
  process.emit('SIGTERM', 'SIGTERM');
}

/** Turns unhandled signals into `exit`, so that temporary files are removed. */
export function exitOnSignals(): void {
  for (const signal of SIGNALS)
    process.on(signal, () => {
      received = signal;
      if (process.listenerCount(signal) === 1) process.exit(interruptExitCode());
    });
}

/**
 * Makes a signal run the exit handlers and then kill the process, because `exit` would wait for a thread that a
 * debugger holds.
 */
export function cleanUpAndKillOnSignals(): void {
  for (const signal of SIGNALS)
    process.prependListener(signal, () => {
      process.emit('exit', 128 + constants.signals[signal]);
      process.removeAllListeners(signal).kill(process.pid, signal);
    });
}

/**
 * Runs work that blocks the event loop. Signal handlers could not run then, so they are removed and a signal kills the
 * process.
 */
export async function withoutSignalHandlers<T>(work: () => Promise<T>): Promise<T> {
  const handlers = SIGNALS.flatMap((signal) => process.listeners(signal).map((handler) => [signal, handler] as const));
  for (const [signal, handler] of handlers) process.removeListener(signal, handler);
  try {
    return await work();
  } finally {
    for (const [signal, handler] of handlers) process.on(signal, handler);
  }
}
