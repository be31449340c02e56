import type { LegendEntry } from '../chart.ts';
import type { PageData } from '../data/model.ts';

/**
 * The data rows and legend entries for the dotted lines that mark objectives in a chart.
 *
 * @param figures - The scorecard figures that summarise the chart's lines. They must have the unit of its y axis.
 */
export function objectiveLines(page: PageData, figures: readonly string[]) {
  const found = page.objectives.filter(({ figure }) => figures.includes(figure));
  return {
    rows: found.flatMap(({ limits }) => limits.map((y) => ({ y }))),
    // The legend says "for the whole run", because a curve may cross the dotted line in a run that meets the objective.
    legend: found.map(({ says }): LegendEntry => ['dots', 'bad', `objective for the whole run: ${says}`]),
  };
}
