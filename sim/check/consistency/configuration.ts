/**
 * A possible linearization of the history so far: the state of the object, and which open operations have already taken
 * effect. Operations are bits of a mask.
 */
export interface PartialLinearization<State> {
  readonly state: State;
  /** A string that identifies the state, from the model's `keyOf`. */
  readonly stateKey: string;
  /** A bit mask of the operations that have taken effect and have yet to return. */
  readonly taken: bigint;
  /** A bit mask of the operations of unknown outcome that are assumed to have taken effect. */
  readonly spent: bigint;
}

/**
 * The set of visited search configurations (Lowe, "Testing for linearizability", 2017), with dominance pruning. If two
 * configurations differ only in the operations of unknown outcome that they used, and one used a subset of the other's,
 * only that one is kept: it allows all that the other does. Without pruning, a history with n such operations can have
 * 2^n redundant configurations.
 */
export class VisitedLinearizations<State> {
  readonly #bySituation = new Map<string, PartialLinearization<State>[]>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** Adds a configuration. Returns false if the set already holds it, or one that dominates it. */
  add(configuration: PartialLinearization<State>): boolean {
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

  /** Returns all configurations, grouped by state and `taken` mask, in the order in which each group was added. */
  all(): PartialLinearization<State>[] {
    return [...this.#bySituation.values()].flat();
  }
}
