import type { Spec } from 'vega';
import type { Config } from 'vega-lite';
import type { Field, PositionDef } from 'vega-lite/types_unstable/channeldef.js';
import type { LayerSpec, UnitSpec } from 'vega-lite/types_unstable/spec/index.js';
import type { TopLevelParameter } from 'vega-lite/types_unstable/spec/toplevel.js';
import type { ChartRow } from '../chart.ts';
import { binStart } from '../data/bins.ts';
import { bandsIn, placeLabels } from '../data/event-labels.ts';
import type { EventBand, PageData, ViewSelection } from '../data/model.ts';
import type { TimeAxis } from '../data/time-axis.ts';

/**
 * The building blocks of all charts: colours, axes, the time window, fault bands and the hover line. Colours are CSS
 * custom properties, so that one SVG serves both themes. All y axes are equally wide, so that the time axes of separate
 * charts line up.
 */

export type Layer = LayerSpec<Field> | UnitSpec<Field>;

/** The width of the pre-rendered charts, which equals the maximum width of the page's text column. */
export const STATIC_WIDTH_PX = 1024;
/** The width of the y axis in every chart. */
export const Y_AXIS_WIDTH_PX = 74;
export const RIGHT_MARGIN_PX = 18;
export const HORIZONTAL_MARGINS_PX = Y_AXIS_WIDTH_PX + RIGHT_MARGIN_PX + 2;

const FONT = 'system-ui, sans-serif';

export const CHART_CONFIG: Config = {
  background: 'transparent',
  font: FONT,
  aria: false,
  padding: { left: 0, right: RIGHT_MARGIN_PX, top: 4, bottom: 2 },
  view: { stroke: null },
  axis: {
    domain: false,
    ticks: false,
    grid: true,
    gridColor: 'var(--grid)',
    gridWidth: 1,
    labelColor: 'var(--muted)',
    labelFontSize: 11,
    labelPadding: 6,
    titleColor: 'var(--muted)',
    titleFontWeight: 400,
    titleFontSize: 11,
  },
  text: { font: FONT, fontSize: 11, fill: 'var(--ink)' },
  facet: { spacing: 26 },
};

export const Y_AXIS = { title: null, minExtent: Y_AXIS_WIDTH_PX, maxExtent: Y_AXIS_WIDTH_PX } as const;

/** A logarithmic axis of latency, with two ticks a decade. Ticks outside the data are not drawn. */
export const LATENCY_AXIS = {
  ...Y_AXIS,
  values: [0.01, 0.03, 0.1, 0.3, 1, 3, 10, 30, 100, 300, 1e3, 3e3, 1e4, 3e4, 1e5, 3e5, 1e6],
  labelExpr: "datum.value >= 1000 ? format(datum.value / 1000, '.3~r') + ' s' : format(datum.value, '.3~r') + ' ms'",
  labelOverlap: 'greedy' as const,
};

export const quantitativeField = (field: string) => ({ field, type: 'quantitative' }) as const;
export const nominalField = (field: string) => ({ field, type: 'nominal' }) as const;
/** Encodes a field that holds a position in pixels. The chart then grows with its content. */
export const pixelField = (field: string) => ({ ...quantitativeField(field), scale: null, axis: null });
export const filterByKind = (kind: string) => [{ filter: `datum.kind === '${kind}'` }];

/** The bold caption above a strip or panel. */
export const CAPTION_LAYER = {
  mark: { type: 'text', align: 'left', baseline: 'bottom', x: 0, y: -4, fontWeight: 600 },
  encoding: { text: nominalField('caption') },
} as const;

/** A line over time, with gaps where there is no sample. */
export function lineMark(colour: string | { readonly expr: string }, strokeWidth: number) {
  return {
    type: 'line',
    clip: true,
    stroke: typeof colour === 'string' ? `var(--${colour})` : colour,
    strokeWidth,
    invalid: 'break-paths-show-domains',
  } as const;
}

/** A horizontal line for each row of a data set. */
export function horizontalRuleLayer(name: string, y: PositionDef<Field>, colour: string, strokeDash?: number[]): Layer {
  const mark = { type: 'rule', stroke: `var(--${colour})`, ...(strokeDash && { strokeDash }) } as const;
  return { data: { name }, mark, encoding: { y } };
}

/** The Vega signals that the page's script sets: the zoomed time window and the time under the pointer. */
export function timeParameters(page: { readonly time: Pick<TimeAxis, 'end'> }): TopLevelParameter[] {
  return [
    { name: 'from', value: 0 },
    { name: 'to', value: page.time.end },
    { name: 'hover', value: -1 },
  ];
}

/** Encodes virtual time on the x axis, which follows the reader's zoom. */
export function timeEncoding(page: PageData, field: string): PositionDef<Field> {
  return {
    ...quantitativeField(field),
    scale: { domain: [{ expr: 'from' }, { expr: 'to' }], nice: false, zero: false },
    axis: {
      title: null,
      grid: false,
      labelExpr: `datum.label + ' ${page.time.unit}'`,
      // If labels overlap, every other one is dropped, so that they stay evenly spaced.
      labelOverlap: 'parity',
      labelSeparation: 16,
      labelFlush: true,
    },
  };
}

/** Shades the warm-up and the duration of each fault. The rows come from the data set `bands`. */
export function eventBandLayer(page: PageData): Layer {
  return {
    data: { name: 'bands' },
    mark: { type: 'rect', fill: { expr: 'datum.fill' }, clip: true },
    encoding: { x: timeEncoding(page, 'start'), x2: { field: 'end' } },
  };
}

/** Writes the names of faults above the plot, on several lines (lanes). The rows come from {@link placeEventLabels}. */
export function eventLabelLayer(page: PageData): Layer {
  const align = { expr: 'datum.align' };
  const y = { expr: '-21 - 13 * datum.lane' };
  return {
    transform: filterByKind('label'),
    mark: { type: 'text', align, baseline: 'bottom', dx: 1, y, fill: 'var(--fault)', fontSize: 10.5 },
    encoding: { x: timeEncoding(page, 'x'), text: nominalField('label') },
  };
}

/** The vertical line that marks the time under the pointer in every chart at once. */
export const hoverLayer: Layer = {
  data: { values: [{}] },
  mark: {
    type: 'rule',
    stroke: 'var(--ink)',
    strokeWidth: 1,
    clip: true,
    opacity: { expr: 'hover < from || hover > to ? 0 : 0.7' },
  },
  encoding: { x: { datum: { expr: 'max(hover, from)' }, type: 'quantitative' } },
};

/** A Vega expression that is true if a row's bin contains the hovered time. Exactly one bin matches at a boundary. */
export function isHoveredExpression({ time }: PageData): string {
  // The hovered bin is computed in milliseconds, as in the animation. In seconds, 0.3 / 0.1 would round down to 2.
  const stepMs = Number((time.width * time.msPerUnit).toPrecision(12));
  return `floor(datum.t / ${time.width}) === floor(hover * ${time.msPerUnit} / ${stepMs})`;
}

/** The data rows for {@link eventBandLayer}: the warm-up and each fault. */
export function eventBandRows({ time }: PageData, bands: readonly EventBand[]): ChartRow[] {
  return [
    ...(time.warmup > 0 ? [{ start: 0, end: time.warmup, fill: 'var(--warmup)' }] : []),
    // A fault that is never undone gets a narrow band, or it would hide all later ones.
    ...bands.map(({ start, end, isUndone }) => ({
      start,
      end: isUndone ? end : start + time.width / 2,
      fill: 'var(--band)',
    })),
  ];
}

/** Mean width of a character in a chart's labels. */
export const CHARACTER_WIDTH_PX = 5.6;
const MAX_LANES = 4;

/**
 * Places the label of each fault in the time window on the first text line where it fits, for {@link eventLabelLayer}.
 * Faults whose labels fit nowhere are only counted.
 */
export function placeEventLabels(bands: readonly EventBand[], choice: ViewSelection): ChartRow[] {
  const { from, to, widthPx } = choice;
  const shown = bandsIn(bands, choice)
    .map(({ start, label }) => ({ label, x: Math.max(start, from) }))
    .map((band) => ({ ...band, xPx: (widthPx * (band.x - from)) / (to - from) }));
  const labels = placeLabels(shown, { widthPx, rows: MAX_LANES, characterPx: CHARACTER_WIDTH_PX });
  const rows = shown.flatMap(({ x }, i) => {
    const label = labels[i];
    if (label === undefined) return [];
    // A reader looks for the event below a label's first letter, unless an arrow shows it.
    return { x, label: `${label.text}${label.align === 'right' ? ' ↓' : ''}`, lane: label.row, align: label.align };
  });
  const hidden = shown.length - rows.length;
  if (hidden > 0)
    rows.push({ x: from, label: `and ${hidden} more faults in this window`, lane: MAX_LANES, align: 'left' });
  return rows;
}

/** The time at the middle of bin `i`. */
export function binMidpoint(time: TimeAxis, i: number): number {
  return binStart(time, i) + time.width / 2;
}

export function variantColour(i: number): string {
  return `var(--v${i % 8})`;
}

/** Takes a mark's colour from the field `own`, in which a row carries the colour of its variant. */
export const VARIANT_COLOUR_EXPRESSION = { expr: 'datum.own' } as const;

const LEGEND_PX = { axis: 50, symbol: 40, letter: 7 };

/** The number of legend columns that fit into this width, given the longest name. */
export function legendColumnCount(names: readonly string[], widthPx: number): number {
  const entryPx = LEGEND_PX.symbol + LEGEND_PX.letter * Math.max(0, ...names.map(({ length }) => length));
  return Math.max(1, Math.floor((widthPx - LEGEND_PX.axis) / entryPx));
}

/** The name of the signal that sets a chart's width. Vega-Lite calls it `child_width` in a faceted chart. */
export function widthSignalName({ signals }: Spec): string {
  return signals?.some(({ name }) => name === 'child_width') ? 'child_width' : 'width';
}
