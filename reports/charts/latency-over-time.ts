import { shorten } from '../compare/format.ts';
import { type Chart, entryIf, operationSwitch, type Row } from './chart.ts';
import { AXIS_PX, bandRows, COARSE_LOG_TICKS, MARGIN_PX, MS_LABEL, middle, timeX } from './frame.ts';
import type { Choice, PageData, VariantData } from './model.ts';
import { objectivesOn } from './objectives.ts';
import { stripFrame, stripsSpec } from './strips.ts';
import { timeoutLegend, timeoutsReached } from './timeouts.ts';

/** Median and 99th percentile over time, one strip a variant. */
export const latencyOverTime: Chart = {
  id: 'latency',
  timed: true,
  marginPx: MARGIN_PX,
  absent: 'No request was answered, so there is no latency to show.',
  title: (_page, choice) => `How long do requests wait while things break? (${choice.operation})`,
  look: () =>
    'Look for p99 rising far above p50: some requests queue at one node while most don’t. The axis is logarithmic.',
  legend: (page, choice) => [
    ['line', 'accent', 'p99'],
    ['shade', 'accent', 'p50 to p99'],
    ...entryIf(page.variants.length > 1, 'line', 'base', 'baseline’s p99'),
    ...objectivesOn(page, judgedBy(choice.operation)).legend,
    ...timeoutLegend(page.variants.flatMap((_, v) => reached(page, choice, v))),
  ],
  switches: operationSwitch,
  drawable: (page) =>
    page.variants.some((variant) =>
      Object.values(variant.operations).some((series) => series.p99.some((value) => value !== null)),
    ),
  table: {
    from: 'strips',
    columns: [
      { field: 'variant', label: 'variant' },
      { field: 't', label: 'time' },
      { field: 'p50', label: 'p50, ms' },
      { field: 'p99', label: 'p99, ms' },
    ],
  },
  spec: (page) => {
    const y = {
      field: 'p99',
      type: 'quantitative',
      scale: { type: 'log', nice: false },
      axis: {
        title: null,
        values: COARSE_LOG_TICKS,
        minExtent: AXIS_PX,
        maxExtent: AXIS_PX,
        labelExpr: MS_LABEL,
        labelOverlap: 'greedy',
      },
    } as const;
    const points = [{ filter: "datum.kind === 'point'" }];
    const timeouts = [{ filter: "datum.kind === 'timeout'" }];
    return stripsSpec(
      page,
      [
        {
          data: { name: 'references' },
          mark: { type: 'rule', stroke: 'var(--bad)', strokeDash: [2, 3] },
          encoding: { y: { ...y, field: 'y' } },
        },
        {
          transform: timeouts,
          mark: { type: 'rule', stroke: 'var(--muted)', strokeDash: [5, 3] },
          encoding: { y: { ...y, field: 'y' } },
        },
        {
          transform: points,
          mark: { type: 'area', clip: true, fill: 'var(--accent)', opacity: 0.16, invalid: 'break-paths-show-domains' },
          encoding: { x: timeX(page, 't'), y, y2: { field: 'p50' } },
        },
        {
          transform: points,
          mark: {
            type: 'line',
            clip: true,
            stroke: 'var(--base)',
            strokeWidth: 1.2,
            invalid: 'break-paths-show-domains',
          },
          encoding: { x: timeX(page, 't'), y: { ...y, field: 'base' } },
        },
        {
          transform: points,
          mark: {
            type: 'line',
            clip: true,
            stroke: 'var(--accent)',
            strokeWidth: 1.6,
            invalid: 'break-paths-show-domains',
          },
          encoding: { x: timeX(page, 't'), y },
        },
      ],
      {
        readout: "'p50 ' + format(datum.p50, '.3~g') + ' ms   p99 ' + format(datum.p99, '.3~g') + ' ms'",
        extra: { references: [] },
      },
    );
  },
  data: (page, choice) => {
    const base = page.variants[page.baseline]?.operations[choice.operation];
    const floor = (value: number | null | undefined): number | null =>
      value === null || value === undefined ? null : Math.max(value, 0.01);
    const points = page.variants.flatMap((variant, v) => {
      const series = variant.operations[choice.operation];
      return page.time.starts.map(
        (_, i): Row => ({
          kind: 'point',
          variant: variant.name,
          t: middle(page.time, i),
          p50: floor(series?.p50[i]),
          p99: floor(series?.p99[i]),
          base: v === page.baseline ? null : floor(base?.p99[i]),
        }),
      );
    });
    return {
      strips: [
        ...points,
        ...page.variants.flatMap(({ name }, v) =>
          reached(page, choice, v).map(({ ms }): Row => ({ kind: 'timeout', variant: name, y: ms })),
        ),
        ...stripFrame(
          page,
          choice,
          (v) =>
            `${shorten(page.variants[v]?.name ?? '', 40)}${v === page.baseline && page.variants.length > 1 ? ', baseline' : ''}`,
        ),
      ],
      references: objectivesOn(page, judgedBy(choice.operation)).rows.map(({ y }) => ({ y: floor(y) })),
      bands: bandRows(page, page.variants[0]?.bands ?? []),
    };
  },
};

/** Figures that sum up the lines of an operation. */
function judgedBy(operation: string): string[] {
  return [`${operation}P50Ms`, `${operation}P99Ms`, ...(operation === 'all' ? ['worstP99Ms'] : [])];
}

function reached(page: PageData, choice: Choice, v: number): VariantData['timeouts'] {
  const variant = page.variants[v];
  const highest = Math.max(0, ...(variant?.operations[choice.operation]?.p99 ?? []).map((value) => value ?? 0));
  return timeoutsReached(variant?.timeouts ?? [], choice.operation, highest);
}
