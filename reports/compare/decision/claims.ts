import { formatNames, labelInSentence } from '../../answer/format.ts';
import type { Scorecard } from '../statistics/scorecard.ts';
import type { Decision } from './decide.ts';

/** A sentence for each figure in which the decision claims a difference: `On get p99, a and b beat c`. */
export function describeSignificantWins({ claims }: Decision, { rows }: Scorecard): string[] {
  return rows.flatMap(({ figure, label }) => {
    const own = claims.filter((claim) => claim.figure === figure);
    const wins = Array.from(
      Map.groupBy(own, ({ better }) => better),
      ([better, won]) => ({ better, beaten: won.map(({ worse }) => worse) }),
    );
    const clauses = Array.from(Map.groupBy(wins, ({ beaten }) => JSON.stringify(beaten)).values(), (same) => {
      const names = formatNames(same.map(({ better }) => better));
      return `${names} ${same.length === 1 ? 'beats' : 'beat'} ${formatNames(same[0]?.beaten ?? [])}`;
    });
    return clauses.length === 0 ? [] : `On ${labelInSentence(label)}, ${clauses.join('; ')}`;
  });
}
