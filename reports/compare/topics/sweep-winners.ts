import type { Comparison } from '../../../sim/record/schema.ts';
import { beatsSignificantly, type Scorecard, type ScorecardRow } from '../statistics/scorecard.ts';

type Axis = NonNullable<Comparison['sweep']>;

export interface SweepVariantWins {
  /** The name of the scenario's variant, without the swept value. */
  readonly line: string;
  /** The swept values at which this variant significantly beats all other fit variants. */
  readonly values: readonly string[];
}

/**
 * The winning variant at each value of a sweep over several variants. Empty unless the winner changes with the value.
 */
export function winnersAcrossSweep(
  { values, lines }: Pick<Axis, 'values' | 'lines'>,
  row: Pick<ScorecardRow, 'apart'>,
  fit: Scorecard['fitness']['fit'],
): SweepVariantWins[] {
  const wins = values.flatMap((value, i) => {
    const rivals = lines
      .map(({ name, variants }) => ({ line: name, variant: variants[i] ?? '' }))
      .filter(({ variant }) => fit.includes(variant));
    const best = rivals.find((one) =>
      rivals.every((other) => other === one || beatsSignificantly(row, one.variant, other.variant)),
    );
    return best === undefined ? [] : { line: best.line, value };
  });
  const winners = Array.from(
    Map.groupBy(wins, ({ line }) => line),
    ([line, won]) => ({ line, values: won.map(({ value }) => value) }),
  );
  return winners.length > 1 ? winners : [];
}
