import type { TopLevelSpec } from 'vega-lite';
import {
  chooseBins,
  fillGapsWithZero,
  MAX_TIME_BINS,
  maxPerBin,
  ratePerBin,
  type SeriesWithGaps,
} from './data/bins.ts';
import type { CurveMetric, PlottedMetric } from './data/curves.ts';
import { sendOrResponseTimeLabel } from './data/names.ts';
import type { TimeAxis } from './data/time-axis.ts';
import { LATENCY_AXIS, legendColumnCount, quantitativeField, Y_AXIS } from './parts/layers.ts';

export interface ReplayCurve {
  readonly name: string;
  readonly values: SeriesWithGaps;
}

/** The time series to compare: the original run, and its replay without a cause of harm or with a remedy. */
export interface RunAndReplayCurves extends PlottedMetric {
  readonly real: { readonly name: string; readonly colour: string; readonly values: SeriesWithGaps };
  readonly changed: ReplayCurve;
  /** The replay without the cause, if `changed` is that with the remedy. */
  readonly withoutCause?: ReplayCurve | undefined;
  readonly bucketMs: number;
  readonly time: Pick<TimeAxis, 'unit' | 'msPerUnit' | 'end'>;
  /** The latency objective. */
  readonly limitMs: number | null;
}

/** The lowest latency on the logarithmic axis. */
const FLOOR_MS = 0.01;

/** The Vega expressions that format the axis labels of the metrics that are drawn as rates. */
const RATE_LABELS: Partial<Record<CurveMetric, string>> = {
  lost: "datum.value + '/s'",
  copied: "format(datum.value, '~s') + 'B/s'",
};

/** Whether neither curve has a value other than zero, so that the chart would be empty. */
export function isEmptyPair({ real, changed }: RunAndReplayCurves): boolean {
  return !real.values.some(Boolean) && !changed.values.some(Boolean);
}

/** The x axis title, which says whether requests are binned by send or response time. Null for other metrics. */
function clockTitle({ measure, isBySending }: PlottedMetric): string | null {
  if (measure !== 'latency' && measure !== 'lost') return null;
  return sendOrResponseTimeLabel(isBySending);
}

export function curvePairSpec(pair: RunAndReplayCurves, widthPx: number): TopLevelSpec {
  const { real, changed, withoutCause, measure, bucketMs, time, limitMs } = pair;
  const labelExpr = RATE_LABELS[measure];
  const floor = measure === 'latency' ? FLOOR_MS : 0;
  const bins = chooseBins(real.values.length, MAX_TIME_BINS);
  const binMs = bins.merged * bucketMs;
  const pointsOf = (values: SeriesWithGaps) =>
    labelExpr !== undefined
      ? ratePerBin(fillGapsWithZero(values), bins, bucketMs)
      : maxPerBin(values, bins).map((level) => (level === null ? null : Math.max(floor, level)));
  const curves = [real, changed, ...(withoutCause ? [withoutCause] : [])];
  const values = curves.flatMap(({ name, values: series }) =>
    pointsOf(series).map((value, i) => ({ name, value, at: ((i + 0.5) * binMs) / time.msPerUnit })),
  );
  const names = curves.map(({ name }) => name);
  const x = {
    ...quantitativeField('at'),
    scale: { domain: [0, time.end], nice: false },
    axis: { title: clockTitle(pair), tickCount: 6, labelExpr: `datum.value + ' ${time.unit}'` },
  };
  const y = {
    ...quantitativeField('value'),
    ...(measure !== 'latency'
      ? { axis: { ...Y_AXIS, tickCount: 4, ...(labelExpr && { labelExpr }) } }
      : { axis: LATENCY_AXIS, scale: { type: 'log', nice: false, padding: 6 } as const }),
  };
  const color = {
    field: 'name',
    scale: { domain: names, range: [real.colour, 'var(--good)', 'var(--heat)'] },
    legend: { columns: legendColumnCount(names, widthPx), labelLimit: widthPx, title: null },
  };
  // The real curve is wider, so that it still shows where the replay lies on top of it.
  const strokeWidth = { condition: { test: { field: 'name', equal: real.name }, value: 3.5 }, value: 1.4 };
  return {
    height: 170,
    layer: [
      {
        data: { values: limitMs === null ? [] : [{ value: limitMs }] },
        mark: { type: 'rule', stroke: 'var(--bad)', strokeDash: [2, 3] },
        encoding: { y },
      },
      {
        data: { values },
        mark: { type: 'line', clip: true, strokeJoin: 'round', invalid: 'break-paths-show-domains' },
        encoding: { x, y, color, strokeWidth },
      },
    ],
  };
}
