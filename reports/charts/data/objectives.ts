import type { RunRecord } from '../../../sim/record/schema.ts';
import { formatObjectiveLimits, labelInSentence } from '../../answer/format.ts';
import { outcomesByBucket } from '../../compare/statistics/harm/outcomes.ts';
import type { Scorecard } from '../../compare/statistics/scorecard.ts';
import { type Bins, binSpan, reduceBins, runsOfEqualValues } from './bins.ts';
import type { TimeAxis } from './time-axis.ts';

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

/** The time spans after warm-up in which at least one bucket missed the availability objective. */
export function availabilityShortfalls(record: RunRecord, bins: Bins, time: TimeAxis) {
  const { scenario, buckets } = record;
  const least = scenario.slo.find(({ figure }) => figure === 'availability')?.min ?? null;
  if (least === null) return [];
  const short = outcomesByBucket(record).map(
    ({ good, lost }, i) => i * buckets.widthMs >= scenario.warmupMs && good / (good + lost) < least,
  );
  return runsOfEqualValues(reduceBins(short, bins, (group) => group.includes(true)))
    .filter(({ value }) => value)
    .map(({ from, to }) => binSpan(time, from, to))
    .map(({ from, to }) => ({ start: from, end: Math.min(time.end, to) }));
}
