import type { RunRecord } from '../../sim/record/schema.ts';
import { formatLimits, inSentence } from '../compare/format.ts';
import type { Scorecard } from '../compare/scorecard.ts';
import type { LegendEntry } from './chart.ts';
import type { Objective, PageData, Span, TimeAxis } from './model.ts';
import { type Bins, keepMax } from './thin.ts';

/** The objectives of the scenario, each once. */
export function objectivesOf({ slos }: Scorecard): Objective[] {
  return slos
    .filter(({ figure }, i) => slos.findIndex((slo) => slo.figure === figure) === i)
    .map(({ figure, label, unit, max, min }) => ({
      figure,
      limits: [max, min].filter((limit) => limit !== null),
      says: `${inSentence(label)} ${formatLimits(max, min, unit)}`,
    }));
}

/**
 * The objectives on what a chart draws: rows for the lines at their limits, and their legend.
 *
 * @param figures - those that sum up a line of the chart in the unit of its axis
 */
export function objectivesOn(
  page: PageData,
  figures: readonly string[],
): { rows: { y: number }[]; legend: LegendEntry[] } {
  const found = page.objectives.filter(({ figure }) => figures.includes(figure));
  return {
    rows: found.flatMap(({ limits }) => limits.map((y) => ({ y }))),
    // A line over time may cross the dots although the run as a whole keeps to them.
    legend: found.map(({ says }) => ['dots', 'bad', `objective for the whole run: ${says}`]),
  };
}

/** When a smaller share was answered, in some bucket of a bin after warm-up, than the objective on availability asks for. */
export function shortOfAvailability(record: RunRecord, bins: Bins, time: TimeAxis): Span[] {
  const { scenario, operations, buckets } = record;
  const least = scenario.slo.find(({ figure }) => figure === 'availability')?.min ?? 0;
  const series = operations.find(({ op }) => op === 'all')?.series;
  const isShort = (i: number): boolean => {
    const requests = series?.requests[i] ?? 0;
    const answered = requests - (series?.failed[i] ?? 0) - (series?.unknown[i] ?? 0);
    return i * buckets.widthMs >= scenario.warmupMs && requests > 0 && answered / requests < least;
  };
  const short = keepMax(
    Array.from({ length: buckets.count }, (_, i) => Number(isShort(i))),
    bins,
  );
  const spans: Span[] = [];
  for (let i = 0; i < short.length; i++) {
    if (short[i] !== 1) continue;
    const start = time.starts[i] ?? 0;
    while (short[i + 1] === 1) i += 1;
    spans.push({ start, end: Math.min(time.end, (time.starts[i] ?? 0) + time.width) });
  }
  return spans;
}
