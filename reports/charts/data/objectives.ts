import { formatObjectiveLimits, labelInSentence } from '../../answer/format.ts';
import type { Scorecard } from '../../compare/statistics/scorecard.ts';

/** The scenario's objectives, one entry for each figure. */
export function objectivesOf({ slos }: Scorecard) {
  return slos
    .filter(({ figure }, i) => slos.findIndex((slo) => slo.figure === figure) === i)
    .map(({ figure, label, unit, max, min }) => ({
      figure,
      limits: [max, min].filter((limit) => limit !== null),
      says: `${labelInSentence(label)} ${formatObjectiveLimits(max, min, unit)}`,
    }));
}
