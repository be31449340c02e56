import { figuresWhere } from '../../sim/record/schema.ts';
import { formatMs } from '../answer/format.ts';
import { type Chart, type ChartRow, legendEntryIf, operationToggle } from './chart.ts';
import type { VariantData, ViewSelection } from './data/model.ts';
import { sendOrResponseTimeLabel } from './data/names.ts';
import {
  binMidpoint,
  filterByKind,
  HORIZONTAL_MARGINS_PX,
  horizontalRuleLayer,
  LATENCY_AXIS,
  type Layer,
  lineMark,
  quantitativeField,
  timeEncoding,
  VARIANT_COLOUR_EXPRESSION,
  variantColour,
} from './parts/layers.ts';
import { objectiveLines } from './parts/objective-lines.ts';
import { stripChartData, stripChartSpec, variantLabelForStrip } from './parts/strips.ts';
import { timeoutLegend, timeoutsReached } from './parts/timeouts.ts';

/** The chart of median and p99 latency over time, with one strip for each variant. */
export const latencyOverTime: Chart = {
  id: 'latency',
  timed: true,
  marginPx: HORIZONTAL_MARGINS_PX,
  absent: 'No request was answered, so there is no latency to show.',
  title: (_page, choice) => `How long do requests wait while things break? (${choice.operation})`,
  look: () =>
    'Look for p99 rising far above p50: some requests queue at one node while most don’t. The axis is logarithmic.',
  legend: (page, choice) => [
    ['line', 'state', `p99, ${sendOrResponseTimeLabel(page.isBySending)}`],
    ['shade', 'state', 'p50 to p99'],
    ...legendEntryIf(page.variants.length > 1, 'line', 'base', 'baseline’s p99'),
    ...objectiveLines(page, latencyFigureNames(choice.operation)).legend,
    ...timeoutLegend(page.variants.flatMap((variant) => timeoutsOfVariant(variant, choice))),
  ],
  switches: operationToggle,
  drawable: (page) =>
    page.variants.some((variant) =>
      Object.values(variant.operations).some((series) => series.p99.some((value) => value !== null)),
    ),
  table: { from: 'strips', columns: { variant: 'variant', t: 'time', p50: 'p50, ms', p99: 'p99, ms' } },
  spec: (page) => {
    const x = timeEncoding(page, 't');
    const y = (field: string) =>
      ({ ...quantitativeField(field), scale: { type: 'log', nice: false }, axis: LATENCY_AXIS }) as const;
    const layers: Layer[] = [
      horizontalRuleLayer('references', y('y'), 'bad', [2, 3]),
      {
        transform: filterByKind('timeout'),
        mark: { type: 'rule', stroke: 'var(--muted)', strokeDash: [5, 3] },
        encoding: { y: y('y') },
      },
      {
        transform: filterByKind('point'),
        mark: {
          type: 'area',
          clip: true,
          fill: VARIANT_COLOUR_EXPRESSION,
          opacity: 0.16,
          invalid: 'break-paths-show-domains',
        },
        encoding: { x, y: y('p99'), y2: { field: 'p50' } },
      },
      { transform: filterByKind('point'), mark: lineMark('base', 1.2), encoding: { x, y: y('base') } },
      {
        transform: filterByKind('point'),
        mark: lineMark(VARIANT_COLOUR_EXPRESSION, 1.6),
        encoding: { x, y: y('p99') },
      },
    ];
    return stripChartSpec(page, layers, { readout: 'datum.readout', extra: { references: [] } });
  },
  data: (page, choice) => {
    const base = page.variants[page.baseline]?.operations[choice.operation];
    const floor = (value: number | null | undefined): number | null =>
      value === null || value === undefined ? null : Math.max(value, 0.01);
    const points = page.variants.flatMap((variant, v) => {
      const series = variant.operations[choice.operation];
      return page.time.starts.map(
        (_, i): ChartRow => ({
          kind: 'point',
          variant: variant.name,
          own: variantColour(variant.colour),
          t: binMidpoint(page.time, i),
          p50: floor(series?.p50[i]),
          p99: floor(series?.p99[i]),
          readout: describeQuantiles(series?.p50[i], series?.p99[i]),
          base: v === page.baseline ? null : floor(base?.p99[i]),
        }),
      );
    });
    const timeouts = page.variants.flatMap((variant) =>
      timeoutsOfVariant(variant, choice).map(({ ms }) => ({ kind: 'timeout', variant: variant.name, y: ms })),
    );
    return {
      ...stripChartData(page, choice, [...points, ...timeouts], (variant) => variantLabelForStrip(page, variant, 40)),
      references: objectiveLines(page, latencyFigureNames(choice.operation)).rows.map(({ y }) => ({ y: floor(y) })),
    };
  },
};

function describeQuantiles(p50Ms: number | null | undefined, p99Ms: number | null | undefined): string {
  return p50Ms == null || p99Ms == null ? 'no sample' : `now: p50 ${formatMs(p50Ms)}, p99 ${formatMs(p99Ms)}`;
}

/** The names of the scorecard figures that summarise the p50 and p99 lines of an operation. */
function latencyFigureNames(operation: string): string[] {
  return figuresWhere(
    ({ op, quantile, span }) => op === operation && (quantile === 0.5 || quantile === 0.99) && span !== 'calm',
  ).map(([name]) => name);
}

function timeoutsOfVariant({ operations, timeouts }: VariantData, { operation }: ViewSelection) {
  return timeoutsReached(
    timeouts,
    operation,
    Math.max(...(operations[operation]?.p99 ?? []).filter((ms) => ms !== null)),
  );
}
