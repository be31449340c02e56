import { meanOf } from '../../../sim/base/collections.ts';
import type { Figure } from '../../../sim/record/schema.ts';
import type { SeriesWithGaps } from '../../charts/data/bins.ts';
import { type Html, html } from '../html.ts';

/**
 * If all shares are above this value, as availabilities usually are, the axis starts at the lowest share instead of 0.
 */
const NEARLY_ALL = 0.9;
/**
 * The axis is logarithmic if values differ by more than this factor, since the small values would otherwise overlap.
 */
const MAX_LINEAR_RATIO = 20;
const HEIGHT_PX = 34;

export type DotAxis = ReturnType<typeof dotAxis>;

export function dotAxis(samples: SeriesWithGaps, unit: Figure['unit'], objective: number | null = null) {
  const values = samples.filter((value) => value !== null);
  // An objective far above all values is left out, because it would squeeze the values together.
  const limit = objective !== null && objective <= 4 * Math.max(...values) ? objective : null;
  const ends = limit !== null ? [...values, limit] : values.length > 0 ? values : [0];
  const lowest = Math.min(...ends);
  const highest = Math.max(...ends);
  if (unit === 'fraction' && lowest >= NEARLY_ALL && lowest < 1)
    return { from: lowest, to: Math.max(1, highest), limit, isLog: false };
  const isLog = lowest > 0 && highest > MAX_LINEAR_RATIO * lowest;
  return {
    from: isLog ? 10 ** Math.floor(Math.log10(lowest)) : Math.min(0, lowest),
    to: highest > 0 ? highest : 1,
    limit,
    isLog,
  };
}

/**
 * Draws a dot for each value and a stroke at the mean. Each dot has its own height, so that equal values do not
 * overlap.
 */
export function dotPlot(
  values: SeriesWithGaps,
  axis: DotAxis,
  describe: (value: number, i: number) => string,
  marked = -1,
  heightPx = HEIGHT_PX,
): Html {
  const scaled = axis.isLog ? Math.log : Number;
  const x = (value: number) =>
    `${((100 * (scaled(value) - scaled(axis.from))) / (scaled(axis.to) - scaled(axis.from))).toFixed(1)}%`;
  const y = (i: number) =>
    (heightPx / 2 + (i - (values.length - 1) / 2) * Math.min(6.5, (heightPx - 7) / values.length)).toFixed(1);
  const stroke = (kind: string, at: number | null, inset: number) =>
    at !== null && html`<line class="${kind}" x1="${x(at)}" x2="${x(at)}" y1="${inset}" y2="${heightPx - inset}"/>`;
  const mean = meanOf(values);
  const labels = values.map((value, i) => (value === null ? '' : describe(value, i)));
  const circles = values.map(
    (value, i) =>
      value !== null &&
      html`<circle cx="${x(value)}" cy="${y(i)}" r="${values.length > 1 ? 3 : 4}" class="${i === marked && 'shown'}"
><title>${labels[i]}</title></circle>`,
  );
  const label = labels.filter(Boolean).join(', ') || 'no sample';
  return html`<svg width="100%" height="${heightPx}" role="img" aria-label="${label}">
${mean !== null && html`<line class="stem" x2="${x(mean)}" y1="50%" y2="50%"/>`}
${stroke('limit', axis.limit, 0)}${values.length > 1 && stroke('mean', mean, 2)}${circles}</svg>`;
}

export function axisEndLabels({ from, to }: DotAxis, format: (value: number) => string): Html {
  return html`<span class="scale"><span>${from === 0 ? 0 : format(from)}</span><span>${format(to)}</span></span>`;
}
