import { formatSome, shorten } from '../answer/format.ts';
import type { Chart } from './chart.ts';
import type { PageData } from './data/model.ts';
import { CHART_CONFIG, nominalField, quantitativeField, RIGHT_PX } from './parts/layers.ts';

/** The width reserved for the names of variants. */
const NAMES_PX = 120;

/** Axis ticks that are far enough apart for a phone screen. They always include the ratio 1. */
function ratioTicks({ differences: rows }: PageData): number[] {
  const span = Math.max(1, ...rows.map(({ high }) => high)) / Math.min(1, ...rows.map(({ low }) => low));
  if (span > 100) return [0.0001, 0.001, 0.01, 0.1, 1, 10, 100, 1000];
  if (span > 20) return [0.01, 0.03, 0.1, 0.3, 1, 3, 10, 30, 100];
  if (span > 4) return [0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20];
  return span > 1.5 ? [0.3, 0.5, 0.7, 1, 1.4, 2, 3] : [0.7, 0.8, 0.9, 1, 1.1, 1.2, 1.4];
}

function describeStoppedVariants({ stoppedEarly }: PageData): string {
  if (stoppedEarly.length === 0) return '';
  return ` ${formatSome(stoppedEarly.map((name) => shorten(name)))} stopped early and ${stoppedEarly.length === 1 ? 'is' : 'are'} not drawn.`;
}

/**
 * The chart of headline figures as ratios to the baseline. Confidence intervals show which differences are significant.
 */
export const differences: Chart = {
  id: 'differences',
  timed: false,
  marginPx: NAMES_PX + RIGHT_PX + 2,
  absent: 'No headline figure has a significant ratio to the baseline, so none is plotted.',
  title: () => 'Which differences are real?',
  look: (page) =>
    `Each dot is a variant’s figure divided by that of ${shorten(page.variants[page.baseline]?.name ?? 'the baseline')}, with its 95 % interval over ${page.seeds} seeds. Among many comparisons, some intervals miss 1 by chance. Lower bounds (≥) are not drawn.${describeStoppedVariants(page)}`,
  legend: () => [
    ['line', 'good', 'significantly better'],
    ['line', 'bad', 'significantly worse'],
    ['line', 'base', 'may be chance'],
  ],
  switches: () => [],
  drawable: (page) => page.differences.length > 0,
  table: {
    from: 'ratios',
    columns: { figure: 'figure', variant: 'variant', ratio: 'ratio', low: 'low', high: 'high', judgement: 'judgement' },
  },
  spec: (page) => {
    const figures = [...new Set(page.differences.map((row) => row.figure))];
    const y = {
      ...nominalField('variant'),
      sort: page.variants.map(({ name }) => name),
      scale: { padding: 0.4 },
      axis: { title: null, grid: false, minExtent: NAMES_PX, maxExtent: NAMES_PX, labelLimit: NAMES_PX - 8 },
    } as const;
    const fill = {
      expr: "datum.judgement === 'better' ? 'var(--good)' : datum.judgement === 'worse' ? 'var(--bad)' : 'var(--base)'",
    };
    return {
      config: CHART_CONFIG,
      datasets: { ratios: [] },
      data: { name: 'ratios' },
      facet: {
        row: {
          ...nominalField('figure'),
          sort: figures,
          header: {
            title: null,
            labelOrient: 'top',
            labelAnchor: 'start',
            labelFontWeight: 600,
            labelColor: 'var(--ink)',
            labelFontSize: 11,
            labelPadding: 2,
          },
        },
      },
      resolve: { scale: { y: 'independent' } },
      spec: {
        width: 600,
        height: { step: 19 },
        layer: [
          {
            data: { values: [{}] },
            mark: { type: 'rule', stroke: 'var(--ink)', strokeWidth: 1 },
            encoding: { x: { datum: 1, type: 'quantitative' } },
          },
          {
            mark: { type: 'rule', strokeWidth: 2, stroke: fill },
            encoding: {
              x: {
                ...quantitativeField('low'),
                scale: { type: 'log', nice: false, padding: 12 },
                axis: {
                  title: null,
                  grid: true,
                  values: ratioTicks(page),
                  labelExpr: "format(datum.value, '.3~r') + ' ×'",
                  labelOverlap: 'greedy',
                  labelSeparation: 6,
                },
              },
              x2: { field: 'high' },
              y,
            },
          },
          {
            mark: { type: 'circle', size: 46, opacity: 1, fill },
            encoding: { x: quantitativeField('ratio'), y },
          },
        ],
      },
    };
  },
  data: (page) => ({ ratios: page.differences.map((row) => ({ ...row })) }),
};
