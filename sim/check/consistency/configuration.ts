/**
 * A possible linearization of the history so far: the state of the object, and which open operations have already taken
 * effect. Operations are bits of a mask.
 */
export interface Configuration<State> {
  readonly state: State;
  /** The model's key of the state. */
  readonly stateKey: string;
  /** Operations that will return and have taken effect. */
  readonly taken: bigint;
  /** Operations of unknown outcome that are assumed to have taken effect. */
  readonly spent: bigint;
}

/**
 * The cache of Lowe ("Testing for linearizability", 2017), sharpened: of two configurations that differ only in
 * operations of unknown outcome, the one that spent fewer allows all that the other does, so only minimal ones are
 * kept. Without this a history with n such operations can have 2^n redundant configurations.
 */
export class ConfigurationSet<State> {
  readonly #bySituation = new Map<string, Configuration<State>[]>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** False if it, or a better one, is there already. */
  add(configuration: Configuration<State>): boolean {
    const { stateKey, taken, spent } = configuration;
    const situation = taken === 0n ? stateKey : `${stateKey}\n${taken.toString(36)}`;
    const known = this.#bySituation.get(situation);
    if (known === undefined) {
      this.#bySituation.set(situation, [configuration]);
      this.#size += 1;
      return true;
    }
    if (known.some((other) => (spent & other.spent) === other.spent)) return false;
    const kept = known.filter((other) => (spent & other.spent) !== spent);
    this.#size += kept.length + 1 - known.length;
    kept.push(configuration);
    this.#bySituation.set(situation, kept);
    return true;
  }

  /** In the order in which their situations were met. */
  all(): Configuration<State>[] {
    return [...this.#bySituation.values()].flat();
  }
}
