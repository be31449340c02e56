import { type PartialLinearization, VisitedLinearizations } from './configuration.ts';
import type { SequentialModel } from './model.ts';

export interface SearchLimits {
  /** Maximum number of configurations. */
  readonly configurations: number;
  /** Maximum number of model steps to linearize one operation. */
  readonly steps: number;
}

/** The default limits suffice for histories of tens of clients, and need at most a few megabytes. */
export const SEARCH_LIMITS: SearchLimits = { configurations: 10_000, steps: 1_000_000 };

/** An operation that was called and has not returned yet. */
export interface OpenOperation<Op> {
  readonly op: Op;
  /** The position of the operation's bit in the masks. The slot is reused once the operation has returned. */
  readonly slot: number;
  readonly bit: bigint;
  readonly read: boolean;
  /** Operations with a rank take effect in rank order. The rank is infinite if the model gives none. */
  readonly rank: number;
}

/**
 * Tracks, event by event, all valid linearizations of one object's history so far. The history is linearizable (Herlihy
 * and Wing 1990) as long as one is left.
 *
 * The search is that of Wing and Gong ("Testing and verifying concurrent objects", 1993) with the cache of Lowe (2017),
 * in the order that Lowe calls just-in-time: an operation takes effect no earlier than the next return needs it to. So
 * only open operations must be remembered, a history of any length needs bounded memory, and a return that cannot be
 * explained is found at once.
 */
export class LinearizationFrontier<State, Op> {
  readonly #model: SequentialModel<State, Op>;
  readonly #limits: SearchLimits;
  #configurations: readonly PartialLinearization<State>[];
  /** The operations that were called and have not returned, in the order of their calls. */
  readonly #open = new Set<OpenOperation<Op>>();
  /** The operations of unknown outcome, grouped by their effect, each group in the order of the calls. */
  readonly #doubtful = new Map<string, OpenOperation<Op>[]>();
  readonly #freeSlots: number[] = [];
  #slots = 0;
  #doubts = 0;
  #steps = 0;

  constructor(model: SequentialModel<State, Op>, limits: SearchLimits = SEARCH_LIMITS, start: State = model.initial) {
    for (const [name, limit] of Object.entries(limits)) {
      if (!(limit >= 1)) throw new RangeError(`linearizability: limits.${name} is ${limit}; 1 or more is accepted`);
    }
    this.#model = model;
    this.#limits = limits;
    this.#configurations = [{ state: start, stateKey: model.keyOf(start), taken: 0n, spent: 0n }];
  }

  /** Number of possible configurations. */
  get size(): number {
    return this.#configurations.length;
  }

  /** The number of model steps that the search has taken so far. */
  get steps(): number {
    return this.#steps;
  }

  /** The number of operations of unknown outcome that may still take effect. */
  get doubts(): number {
    return this.#doubts;
  }

  /** Describes each distinct state that the object may be in. */
  states(): string[] {
    return [...new Set(this.#configurations.map(({ state }) => this.#model.describeState(state)))];
  }

  call(op: Op): OpenOperation<Op> {
    const operation = this.#enter(op);
    this.#open.add(operation);
    return operation;
  }

  /** Adds an operation of unknown outcome, which may take effect at any time from now on, or never. */
  doubt(op: Op): void {
    // A read without an answer proves nothing.
    if (this.#model.isRead(op)) return;
    const operation = this.#enter(op);
    const effect = this.#model.effectOf(op);
    const same = this.#doubtful.get(effect);
    if (same === undefined) this.#doubtful.set(effect, [operation]);
    else same.push(operation);
    this.#doubts += 1;
  }

  /**
   * Linearizes an operation that has returned, and so must have taken effect. Returns `placed` if some configurations
   * allow that, and keeps only those. Returns `refused` if none does, or `undecided` if the search hit its limits. In
   * these two cases nothing changes, and the caller can only continue with {@link restart}.
   */
  place(operation: OpenOperation<Op>): 'placed' | 'refused' | 'undecided' {
    let configs = this.#placeAtOnce(operation) ?? this.#search(operation, true);
    if (configs === 'undecided') return configs;
    // The history is not linearizable, but another open operation may be to blame. Search again, ignoring the others.
    if (configs.length === 0) configs = this.#search(operation, false);
    if (configs === 'undecided' || configs.length === 0) return 'refused';
    this.#configurations = configs;
    this.#open.delete(operation);
    this.#freeSlots.push(operation.slot);
    this.#forgetSpent();
    return 'placed';
  }

  /**
   * Restarts the search from `state`, dropping all open operations. Operations of unknown outcome are kept unless
   * `forgetDoubts` is set.
   */
  restart(state: State, forgetDoubts: boolean): void {
    for (const { slot } of this.#open) this.#freeSlots.push(slot);
    this.#open.clear();
    if (forgetDoubts) {
      for (const { slot } of [...this.#doubtful.values()].flat()) this.#freeSlots.push(slot);
      this.#doubtful.clear();
      this.#doubts = 0;
    }
    this.#configurations = [{ state, stateKey: this.#model.keyOf(state), taken: 0n, spent: 0n }];
  }

  /**
   * The fast path: linearizes a read that fits all configurations, or the only open operation, without a search.
   * Returns undefined if a search is needed.
   */
  #placeAtOnce({ op, bit, read }: OpenOperation<Op>): readonly PartialLinearization<State>[] | undefined {
    const isAlone = this.#open.size === 1 && this.#doubts === 0;
    if (!read && !isAlone) return undefined;
    const configs: PartialLinearization<State>[] = [];
    for (const config of this.#configurations) {
      if ((config.taken & bit) !== 0n) {
        configs.push(withTaken(config, config.taken & ~bit));
        continue;
      }
      const next = this.#step(config, op);
      if (next?.stateKey === config.stateKey) configs.push(config);
      else if (!isAlone || this.#configurations.length > 1) return undefined;
      else if (next !== undefined)
        configs.push({ state: next.state, stateKey: next.stateKey, taken: config.taken, spent: config.spent });
    }
    return configs;
  }

  /**
   * The configurations that remain once an operation has taken effect. `complete` keeps only those in which all other
   * open operations can still take effect.
   */
  #search(operation: OpenOperation<Op>, complete: boolean): readonly PartialLinearization<State>[] | 'undecided' {
    const lastStep = this.#steps + this.#limits.steps;
    const visited = new VisitedLinearizations<State>();
    const placed = new VisitedLinearizations<State>();
    const work: Step<State>[] = [];
    const reach = ({ config, byDoubt }: Step<State>) => {
      const read = this.#answerReads(config, complete);
      if (read === undefined) return;
      if ((read.taken & operation.bit) !== 0n) placed.add(withTaken(read, read.taken & ~operation.bit));
      else if (visited.add(read)) work.push({ config: read, byDoubt: byDoubt && read === config });
    };
    for (const config of this.#configurations) reach({ config, byDoubt: false });
    for (let from = work.pop(); from !== undefined; from = work.pop()) {
      for (const next of this.#successors(from, complete)) reach(next);
      if (this.#steps > lastStep || placed.size > this.#limits.configurations) return 'undecided';
    }
    return placed.all();
  }

  #enter(op: Op): OpenOperation<Op> {
    const slot = this.#freeSlots.pop() ?? this.#slots++;
    const rank = this.#model.rankOf?.(op) ?? Number.POSITIVE_INFINITY;
    return { op, slot, bit: 1n << BigInt(slot), read: this.#model.isRead(op), rank };
  }

  /** The configurations that follow when one more operation takes effect. */
  *#successors({ config, byDoubt }: Step<State>, complete: boolean): Generator<Step<State>> {
    const { taken, spent, stateKey } = config;
    const least = complete ? this.#leastRank(taken) : Number.POSITIVE_INFINITY;
    for (const { op, bit, rank } of this.#open) {
      if ((taken & bit) !== 0n || (rank > least && rank < Number.POSITIVE_INFINITY)) continue;
      const next = this.#step(config, op);
      if (next !== undefined)
        yield { config: { state: next.state, stateKey: next.stateKey, taken: taken | bit, spent }, byDoubt: false };
    }
    for (const same of this.#doubtful.values()) {
      const doubt = same.find(({ bit }) => (spent & bit) === 0n);
      if (doubt === undefined || (byDoubt && this.#model.isOverwrite?.(doubt.op))) continue;
      const next = this.#step(config, doubt.op);
      // An operation that leaves the state unchanged cannot help to explain a result.
      if (next === undefined || next.stateKey === stateKey) continue;
      yield { config: { state: next.state, stateKey: next.stateKey, taken, spent: spent | doubt.bit }, byDoubt: true };
    }
  }

  /**
   * Linearizes all open reads that match the state. Reads change nothing, so this loses no configuration. Returns
   * undefined if `complete` is set and some open operation can no longer take effect.
   */
  #answerReads(from: PartialLinearization<State>, complete: boolean): PartialLinearization<State> | undefined {
    let { taken } = from;
    for (const { op, bit, read } of this.#open) {
      if ((taken & bit) !== 0n) continue;
      // A read that narrows a symbolic state rules out other states, so the search must try it as a separate branch.
      if (read && this.#step(from, op)?.stateKey === from.stateKey) taken |= bit;
      else if (complete && this.#model.isTooLate?.(from.state, op)) return undefined;
    }
    return taken === from.taken ? from : withTaken(from, taken);
  }

  #step(from: PartialLinearization<State>, op: Op): { readonly state: State; readonly stateKey: string } | undefined {
    this.#steps += 1;
    const state = this.#model.step(from.state, op);
    if (state === undefined) return undefined;
    return { state, stateKey: state === from.state ? from.stateKey : this.#model.keyOf(state) };
  }

  #leastRank(taken: bigint): number {
    let least = Number.POSITIVE_INFINITY;
    for (const { bit, rank } of this.#open) if (rank < least && (taken & bit) === 0n) least = rank;
    return least;
  }

  /** Drops operations of unknown outcome that have taken effect in every remaining configuration. */
  #forgetSpent(): void {
    if (this.#doubts === 0) return;
    const everywhere = this.#configurations.reduce((common, { spent }) => common & spent, -1n);
    if (everywhere === 0n) return;
    this.#configurations = this.#configurations.map((config) => ({ ...config, spent: config.spent & ~everywhere }));
    for (const [effect, same] of this.#doubtful) {
      const left = same.filter(({ bit }) => (everywhere & bit) === 0n);
      if (left.length === same.length) continue;
      for (const { bit, slot } of same) if ((everywhere & bit) !== 0n) this.#freeSlots.push(slot);
      this.#doubts -= same.length - left.length;
      if (left.length === 0) this.#doubtful.delete(effect);
      else this.#doubtful.set(effect, left);
    }
  }
}

/**
 * Copies a configuration field by field. A spread would create another hidden class in V8, and slow down all code that
 * reads configurations.
 */
function withTaken<State>(
  { state, stateKey, spent }: PartialLinearization<State>,
  taken: bigint,
): PartialLinearization<State> {
  return { state, stateKey, taken, spent };
}

/** A configuration in a search, and whether its last operation was of unknown outcome. */
interface Step<State> {
  readonly config: PartialLinearization<State>;
  readonly byDoubt: boolean;
}
