/**
 * What a run tells the watcher. The watcher asks for another run with any message, and ends the process by closing the
 * channel, so that none outlives it.
 */
export type RunMessage = { readonly file: string } | RunEnd;

export interface RunEnd {
  readonly exitCode: number;
  /** Whether the run gave its answer and nothing broke. A missed objective is such an answer. */
  readonly hasAnswered: boolean;
  /** Whether another run in this process would give the same records as one in a new process. */
  readonly canRunAgain: boolean;
}

/** The environment variable that marks the watcher's child process. */
export const WATCHED_VARIABLE = 'EVENKEEL_WATCHED';
