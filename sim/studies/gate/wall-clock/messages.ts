/** The messages between a race and its two stopwatches. */

/** The first message to the parent process. */
export interface ReadyMessage {
  readonly tasks: readonly { readonly name: string; readonly unit: string }[];
  /** The groups of benchmarks that this revision cannot run, and why. */
  readonly failures: readonly { readonly group: string; readonly why: string }[];
}

/** Asks for the time of one run of a task. */
export interface Ask {
  readonly task: string;
}

/** Median time of a run, over as many runs as fit into a few ms. */
export interface Sample {
  readonly ms: number;
}
