import { type Chart, legendEntryIf } from './chart.ts';
import { sendOrResponseTimeLabel } from './data/names.ts';
import {
  CHART_CONFIG,
  eventBandLayer,
  eventBandRows,
  eventLabelLayer,
  HORIZONTAL_MARGINS_PX,
  horizontalRuleLayer,
  hoverLayer,
  placeEventLabels,
  quantitativeField,
  timeEncoding,
  timeParameters,
  Y_AXIS,
} from './parts/layers.ts';
import { objectiveLines } from './parts/objective-lines.ts';

/** The chart of answered and failed requests. It always spans the whole run, and outlines the zoomed time window. */
export const requestOutcomesChart: Chart = {
  id: 'overview',
  timed: true,
  marginPx: HORIZONTAL_MARGINS_PX,
  absent: 'The run holds no requests.',
  title: () => 'What happened, and when?',
  look: (page) =>
    `Look for dips and failures where faults begin and end. Drag across any time chart to zoom all of them.${page.seeds > 1 ? ` They show seed ${page.seed}, the ${page.isWorstSeed ? 'worst' : 'median'} of ${page.sharedSeeds < page.seeds ? `the ${page.sharedSeeds} that all these variants ran` : page.seeds}.` : ''}`,
  legend: (page) => [
    ['area', 'quiet', `answered, ${sendOrResponseTimeLabel(false)}`],
    ['area', 'bad', `failed, ${sendOrResponseTimeLabel(page.isBySending)}`],
    ...legendEntryIf(page.time.warmup > 0, 'area', 'warmup', 'warm-up, not counted'),
    ...objectiveLines(page, ['goodputPerS']).legend,
    ...page.objectives.flatMap(({ figure, says }) =>
      legendEntryIf(figure === 'availability', 'line', 'bad', `along the top: short of ${says}`),
    ),
  ],
  variants: (_page, { variant }) => [variant],
  switches: () => [],
  drawable: (page) => page.variants.some((variant) => variant.operations['all'] !== undefined),
  table: { from: 'rate', columns: { t: 'time', answered: 'answered/s', failed: 'failed/s' } },
  spec: (page) => ({
    config: CHART_CONFIG,
    width: 600,
    height: 96,
    params: timeParameters(page),
    datasets: { rate: [], references: [], short: [], bands: [], bandLabels: [] },
    layer: [
      eventBandLayer(page, false),
      {
        data: { name: 'rate' },
        mark: { type: 'area', fill: 'var(--quiet)', interpolate: 'step-after', clip: true },
        encoding: {
          x: timeEncoding(page, 't', false),
          y: {
            ...quantitativeField('answered'),
            axis: {
              ...Y_AXIS,
              tickCount: 3,
              labelExpr: "format(datum.value, datum.value < 1000 ? '~r' : '~s') + '/s'",
            },
          },
        },
      },
      {
        data: { name: 'rate' },
        mark: { type: 'area', fill: 'var(--bad)', interpolate: 'step-after', clip: true },
        encoding: { x: timeEncoding(page, 't', false), y: quantitativeField('failed') },
      },
      horizontalRuleLayer('references', quantitativeField('y'), 'bad', [2, 3]),
      {
        data: { name: 'short' },
        mark: { type: 'rect', fill: 'var(--bad)', y: 0, y2: 5 },
        encoding: { x: timeEncoding(page, 'start', false), x2: { field: 'end' } },
      },
      {
        data: { values: [{}] },
        mark: {
          type: 'rect',
          fill: 'none',
          stroke: 'var(--ink)',
          strokeWidth: 1.5,
          opacity: { expr: `from > 0 || to < ${page.time.end} ? 1 : 0` },
        },
        encoding: { x: { datum: { expr: 'from' }, type: 'quantitative' }, x2: { datum: { expr: 'to' } } },
      },
      hoverLayer,
      eventLabelLayer(page, false),
    ],
  }),
  data: (page, choice) => {
    const variant = page.variants[choice.variant];
    const bands = variant?.bands ?? [];
    return {
      // The last value is repeated at the end of the axis, so that the step chart draws the last bin at full width.
      rate: [...page.time.starts, page.time.end].map((start, at, all) => {
        const i = Math.min(at, all.length - 2);
        return { t: start, answered: variant?.rates.answered[i] ?? 0, failed: variant?.rates.lost[i] ?? 0 };
      }),
      references: objectiveLines(page, ['goodputPerS']).rows,
      short: (variant?.shortOfAvailability ?? []).map((span) => ({ ...span })),
      bands: eventBandRows(page, bands),
      bandLabels: placeEventLabels(bands, { ...choice, from: 0, to: page.time.end }),
    };
  },
};
