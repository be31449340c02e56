import { seconds } from '../base/units.ts';
import type { NodeId } from '../host.ts';
import type { CheckResult } from '../record/schema.ts';

/** An invariant that must hold in every run. */
export abstract class Check {
  /** The check's id as the manual lists it: "I1" to "I18", perhaps with a suffix, or a name. */
  abstract readonly id: string;
  abstract readonly statement: string;
  /** A violated `correctness` check means wrong answers; `liveness`: right answers that come too late. */
  readonly kind: CheckResult['kind'] = 'correctness';
  protected readonly tally = new ViolationTally(this);

  /** Returns the verdict so far. `originMs` is the time on the checker's clock at which the scenario starts. */
  result(originMs?: number): CheckResult {
    return this.tally.result(...this.details(), originMs);
  }

  /** Returns two texts for the verdict: one for when the check held, and one for when it was never evaluated. */
  protected abstract details(): [held: string, notJudged: string];
}

/** Formats a time as "12.345 s" on the scenario's clock, whose origin is known only once the run has begun. */
export type TimeFormatter = (ms: number) => string;
export type ViolationText = string | ((at: TimeFormatter) => string);

/** Identifies the event that violated a check, so that it can be found again when the run is repeated. */
export interface Witness {
  /** The time of the event on the checker's clock; null if the violation has no single time. */
  readonly timeMs: number | null;
  readonly node?: NodeId | undefined;
  readonly key?: string | undefined;
  readonly event: string;
}

export interface Violation {
  readonly what: ViolationText;
  readonly witness: Witness;
}

/** A verdict describes this many violations, and only counts the rest. */
const NAMED = 3;

/** Counts evaluations and violations of one check, and writes its verdict. */
export class ViolationTally {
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

  /** Records that the check was evaluated this many times and held. */
  pass(times = 1): void {
    this.#evaluated += times;
  }

  /** Records a violation. `what` states the time, the place, what was found and what was expected. */
  fail(what: ViolationText, witness: Witness): void {
    this.#evaluated++;
    this.#violations++;
    if (this.#named.length < NAMED) this.#named.push({ what, witness });
  }

  /** Records a violation like {@link fail}, and prefixes its text with the time of the witness. */
  failAt(witness: Witness & { readonly timeMs: number }, what: ViolationText): void {
    this.fail((at) => `${at(witness.timeMs)}: ${typeof what === 'string' ? what : what(at)}`, witness);
  }

  /** Builds the verdict. Its text is `held` if there was no violation, or `notJudged` if nothing was evaluated. */
  result(held = '', notJudged = 'it was never evaluated', originMs = 0): CheckResult {
    const { id, statement, kind } = this.#check;
    const base = { id, statement, kind, evaluated: this.#evaluated };
    const [first] = this.#named;
    if (first !== undefined) {
      const at: TimeFormatter = (ms) => seconds(ms - originMs);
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

/** A node's clock runs at most this much faster than true time, which shortens its timeouts by the same factor. */
export const MAX_CLOCK_RATE = 1.1;

/** Tolerance for comparing times, which are differences of floats. */
export const TIME_TOLERANCE_MS = 1e-6;
