import { shorten } from '../answer/format.ts';
import { type Chart, type ChartRow, operationToggle } from './chart.ts';
import type { PageData, VariantData, ViewSelection } from './data/model.ts';
import {
  CHART_CONFIG,
  horizontalRuleLayer,
  LATENCY_AXIS,
  nominalField,
  quantitativeField,
  variantColour,
  Y_AXIS_WIDTH_PX,
} from './parts/layers.ts';
import { timeoutLegend, timeoutsReached } from './parts/timeouts.ts';

const HEIGHT_PX = 300;
const LABEL_STEP_PX = 14;
/** The width reserved for the variants' names at the ends of the lines. */
const LABELS_PX = 118;
/** Ticks of a logarithmic axis, three for each power of ten. */
const FINE_LOG_TICKS = [
  0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1e3, 2e3, 5e3, 1e4, 2e4, 5e4, 1e5, 2e5, 5e5, 1e6,
];

/**
 * The chart of latency by percentile. Each further nine (90 %, 99 %, 99.9 %) gets equal width, so that the tail is
 * visible, as in Gil Tene's HdrHistogram plots.
 */
export const latencyByPercentile: Chart = {
  id: 'percentiles',
  timed: false,
  isOfAllSeeds: true,
  marginPx: Y_AXIS_WIDTH_PX + LABELS_PX,
  absent: 'No request was answered, so there are no percentiles to show.',
  title: (_page, choice) => `How long is the tail? (${choice.operation})`,
  look: (page) =>
    `Each step to the right is a tenth as many requests. A steep end means that a few of them wait very long.${page.seeds > 1 ? ` Lines are means of ${page.sharedSeeds < page.seeds ? 'up to ' : ''}${page.seeds} seeds, shades their range.` : ''}`,
  legend: (page, choice) => timeoutLegend(timeoutsOfAllVariants(page, choice.operation)),
  switches: operationToggle,
  drawable: (page) => page.variants.some((variant) => Object.values(variant.quantiles).some((list) => list.length > 0)),
  table: {
    from: 'quantiles',
    columns: {
      variant: 'variant',
      quantile: 'quantile',
      ms: 'latency, ms',
      least: 'least of any seed, ms',
      most: 'most, ms',
    },
  },
  spec: (page) => ({
    config: { ...CHART_CONFIG, padding: { left: 0, right: 4, top: 6, bottom: 2 } },
    width: 600,
    height: HEIGHT_PX,
    datasets: { quantiles: [], ends: [], timeouts: [] },
    layer: [
      {
        data: { name: 'quantiles' },
        mark: { type: 'area', opacity: 0.13, interpolate: 'monotone' },
        encoding: {
          x: quantitativeField('nines'),
          y: quantitativeField('least'),
          y2: { field: 'most' },
          fill: variantColourEncoding(page),
        },
      },
      horizontalRuleLayer('timeouts', quantitativeField('ms'), 'muted', [5, 3]),
      {
        data: { name: 'quantiles' },
        mark: {
          type: 'line',
          strokeWidth: 1.8,
          interpolate: 'monotone',
          strokeDash: { expr: 'datum.dash ? [5, 3] : [1, 0]' },
        },
        encoding: {
          x: {
            ...quantitativeField('nines'),
            scale: { nice: false },
            axis: {
              title: null,
              values: [0, 1, 2, 3, 4, 5],
              grid: true,
              labelExpr: "['0 %','90 %','99 %','99.9 %','99.99 %','99.999 %'][datum.value]",
              labelFlush: true,
            },
          },
          y: {
            ...quantitativeField('ms'),
            scale: { type: 'log', nice: false },
            axis: { ...LATENCY_AXIS, values: FINE_LOG_TICKS },
          },
          stroke: variantColourEncoding(page),
        },
      },
      {
        data: { name: 'ends' },
        mark: {
          type: 'text',
          align: 'left',
          baseline: 'middle',
          x: 'width',
          dx: 8,
          y: { expr: 'datum.yPx' },
          fontWeight: 500,
          fill: { expr: 'datum.colour' },
        },
        encoding: { text: nominalField('label') },
      },
    ],
  }),
  data: (page, choice) => ({
    quantiles: quantileRows(page, choice),
    ends: endLabels(page, choice),
    timeouts: [...new Set(timeoutsOfAllVariants(page, choice.operation).map(({ ms }) => ms))].map((ms) => ({ ms })),
  }),
};

function variantColourEncoding(page: PageData) {
  return {
    field: 'order',
    type: 'ordinal',
    legend: null,
    scale: { domain: page.variants.map((_, i) => i), range: page.variants.map((each) => variantColour(each.colour)) },
  } as const;
}

function timeoutsOfAllVariants(page: PageData, operation: string): VariantData['timeouts'] {
  return page.variants.flatMap(({ quantiles, timeouts }) =>
    timeoutsReached(timeouts, operation, quantiles[operation]?.at(-1)?.[1] ?? 0),
  );
}

function quantileRows(page: PageData, choice: ViewSelection): ChartRow[] {
  return page.variants.flatMap((variant, order) =>
    (variant.quantiles[choice.operation] ?? []).map(([quantile, ms, least, most]) => ({
      variant: variant.name,
      order,
      dash: variant.colour >= 8 ? 1 : 0,
      quantile,
      nines: Number((-Math.log10(Math.max(1 - quantile, 1e-6))).toFixed(4)),
      ms: Math.max(ms, 0.01),
      least: Math.max(least, 0.01),
      most: Math.max(most, 0.01),
    })),
  );
}

/** The variants' names at the ends of their lines, pushed apart where they would overlap. */
function endLabels(page: PageData, choice: ViewSelection): ChartRow[] {
  const values = page.variants.flatMap((variant) =>
    (variant.quantiles[choice.operation] ?? []).map(([, ms]) => Math.max(ms, 0.01)),
  );
  const low = Math.log(Math.min(...values));
  const span = Math.max(1e-9, Math.log(Math.max(...values)) - low);
  const labels = page.variants
    .flatMap((variant, i) => {
      const last = variant.quantiles[choice.operation]?.at(-1);
      if (last === undefined) return [];
      const y = HEIGHT_PX * (1 - (Math.log(Math.max(last[1], 0.01)) - low) / span);
      return { i, label: shorten(variant.name, 18), y, colour: variantColour(variant.colour) };
    })
    .sort((a, b) => a.y - b.y || a.i - b.i);
  let previous = Number.NEGATIVE_INFINITY;
  const placed = labels.map((entry) => {
    previous = Math.max(entry.y, previous + LABEL_STEP_PX);
    return { ...entry, y: previous };
  });
  const overshoot = Math.max(0, previous - HEIGHT_PX);
  return placed.map(({ label, y, colour }) => ({ label, yPx: y - overshoot, colour }));
}
