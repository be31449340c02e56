import type { LegendEntry } from '../chart.ts';
import type { PageData } from '../data/model.ts';

/**
 * The objectives on what a chart draws: rows for the lines at their limits, and their legend.
 *
 * @param figures - those that sum up a line of the chart in the unit of its axis
 */
export function objectiveLines(page: PageData, figures: readonly string[]) {
  const found = page.objectives.filter(({ figure }) => figures.includes(figure));
  return {
    rows: found.flatMap(({ limits }) => limits.map((y) => ({ y }))),
    // A line over time may cross the dots although the run as a whole keeps to them.
    legend: found.map(({ says }): LegendEntry => ['dots', 'bad', `objective for the whole run: ${says}`]),
  };
}
