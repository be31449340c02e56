import type { NodeId } from '../host.ts';
import type { CheckResult } from '../record/schema.ts';
import { seconds } from '../units.ts';

/** An invariant that must hold in every run. */
export abstract class Check {
  /** As `README.md` lists it: "I1" to "I18", or a name. */
  abstract readonly id: string;
  abstract readonly statement: string;
  /** A violated `correctness` check means wrong answers; `liveness`: right answers that come too late. */
  readonly kind: CheckResult['kind'] = 'correctness';
  protected readonly tally = new Tally(this);

  /** The verdict so far. `originMs` is the scenario's time 0 on the checks' clock. */
  result(originMs?: number): CheckResult {
    return this.tally.result(...this.details(), originMs);
  }

  /** The verdict's text if the check held, and if it was never evaluated. */
  protected abstract details(): [held: string, notJudged: string];
}

/** Formats a time as "12.345 s" on the scenario's clock, whose origin is known only once the run has begun. */
export type At = (ms: number) => string;
export type Sentence = string | ((at: At) => string);

/** The event that violates a check, to be found again when the run is repeated. */
export interface Witness {
  /** On the clock of the checks; null if it has no single time. */
  readonly timeMs: number | null;
  readonly node?: NodeId | undefined;
  readonly key?: string | undefined;
  readonly event: string;
}

export interface Violation {
  readonly what: Sentence;
  readonly witness: Witness;
}

/** Violations that a verdict describes; the others are only counted. */
const NAMED = 3;

/** Counts evaluations and violations of one check, and writes its verdict. */
export class Tally {
  readonly #check: Pick<Check, 'id' | 'statement' | 'kind'>;
  readonly #named: Violation[] = [];
  #evaluated = 0;
  #violations = 0;

  constructor(check: Pick<Check, 'id' | 'statement' | 'kind'>) {
    this.#check = check;
  }

  get evaluated(): number {
    return this.#evaluated;
  }

  get violations(): number {
    return this.#violations;
  }

  /** The check was evaluated this many times, and held. */
  pass(times = 1): void {
    this.#evaluated += times;
  }

  /**
   * The check was evaluated, and violated. `what`: a sentence with time, place, what was found and what was accepted.
   */
  fail(what: Sentence, witness: Witness): void {
    this.#evaluated++;
    this.#violations++;
    if (this.#named.length < NAMED) this.#named.push({ what, witness });
  }

  /** Like {@link fail}, with the time of the witness before the sentence. */
  failAt(witness: Witness & { readonly timeMs: number }, what: Sentence): void {
    this.fail((at) => `${at(witness.timeMs)}: ${typeof what === 'string' ? what : what(at)}`, witness);
  }

  /** `held`: the detail if there is no violation. A check that was never evaluated is not judged. */
  result(held = '', notJudged = 'it was never evaluated', originMs = 0): CheckResult {
    const { id, statement, kind } = this.#check;
    const base = { id, statement, kind, evaluated: this.#evaluated };
    const [first] = this.#named;
    if (first !== undefined) {
      const at: At = (ms) => seconds(ms - originMs);
      const named = this.#named.map(({ what }) => (typeof what === 'string' ? what : what(at)));
      const more = this.#violations - this.#named.length;
      const detail = named.join('; ') + (more > 0 ? `; and ${more} more` : '');
      const { timeMs, node = '', key = '', event } = first.witness;
      const witness = { timeMs: timeMs === null ? null : timeMs - originMs, node, key, event };
      return { ...base, verdict: 'violated', detail, witness };
    }
    if (this.#evaluated === 0) return { ...base, verdict: 'not-judged', detail: notJudged };
    return { ...base, verdict: 'held', detail: held };
  }
}

/** Maximum rate of a node's clock relative to true time. Its timeouts are shorter by this factor. */
export const MAX_CLOCK_DRIFT = 1.1;

/** Tolerance for comparing times, which are differences of floats. */
export const SAME_INSTANT_MS = 1e-6;
