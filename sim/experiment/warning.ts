/** A setting that is valid but probably unintended. */
export interface Warning {
  /** Where in the scenario: `traffic`, `faults.0.at`. */
  readonly path: string;
  /** The problem and its remedy. */
  readonly message: string;
}

/** A scenario in which a reference to a user's file has been expanded. */
export interface Rewritten {
  readonly raw: unknown;
  readonly warnings: readonly Warning[];
}
