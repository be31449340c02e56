import { Check } from './check.ts';

/** Two sums of counters that must be equal, or of which the left one is at most the right one. */
export interface ConservationEquation {
  /** The equation in words, such as "messages sent = delivered + dropped + in flight". */
  readonly what: string;
  readonly left: number;
  readonly right: number;
  readonly atMost?: boolean;
  /** The node on which the counters were read; undefined if they cover more than one node. */
  readonly node?: string;
}

/** Checks invariant I18: the simulator neither loses nor invents messages, bytes and the like. */
export class ConservationCheck extends Check {
  readonly id = 'I18';
  readonly statement = 'Every named counter balances: input equals output plus drops plus what is still in flight.';
  #held = '';

  close(balances: readonly ConservationEquation[]): void {
    for (const { what, left, right, node, atMost = false } of balances) {
      const where = node === undefined ? '' : `${node}: `;
      if (atMost ? left <= right : left === right) this.tally.pass();
      else
        this.tally.fail(`${where}${what}: ${left} against ${right}`, { timeMs: null, node, event: 'end of the run' });
    }
    this.#held = [...new Set(balances.map(({ what }) => what))].join('; ');
  }

  protected details(): [string, string] {
    return [this.#held, 'no counters were given'];
  }
}
