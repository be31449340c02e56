import { formatMs, formatNumber, formatRunClock } from '../answer/format.ts';
import { type Chart, type ChartRow, legendEntryIf } from './chart.ts';
import type { PageData, ViewSelection } from './data/model.ts';
import {
  CAPTION_LAYER,
  CHART_CONFIG,
  eventLabelLayer,
  filterByKind,
  HORIZONTAL_MARGINS_PX,
  LATENCY_AXIS,
  type Layer,
  nominalField,
  placeEventLabels,
  quantitativeField,
  runClockLayers,
  runClockRows,
  timeEncoding,
  VARIANT_COLOUR_EXPRESSION,
  variantColour,
} from './parts/layers.ts';
import { objectiveLines } from './parts/objective-lines.ts';
import { variantLabelForStrip } from './parts/strips.ts';

const MIN_MS = 0.01;
/** The axis spans at least this factor, so that noise does not look dramatic. */
const MIN_SPAN = 10;
/** The axis goes on by these factors, to make room for the dots and the values above them. */
const HEADROOM = { below: 1.3, above: 2 };
const VALUE_WIDTH_PX = 52;

type Windows = NonNullable<PageData['windows']>;

/**
 * The latency in every measured window of a long run, with one strip for each variant. No line joins the dots, since
 * nothing was measured between them.
 */
export const latencyByWindow: Chart = {
  id: 'windows',
  timed: false,
  marginPx: HORIZONTAL_MARGINS_PX,
  absent: '',
  title: ({ windows }, { latency }) => {
    const label = windows?.figures.find(({ figure }) => figure === latency)?.label ?? 'measured';
    return `How long do requests wait over the whole run? (${label})`;
  },
  look: () =>
    'Each dot is a window in which requests were played, under the load of its hour. Windows lie at the hardest ' +
    'moments, and a ring marks the one that the charts below show. The axis is logarithmic.',
  legend: (page, { latency }) => [
    ...legendEntryIf(
      page.windows?.variants.some(({ incidents }) => incidents.length > 0) ?? false,
      'area',
      'band',
      'a fault or its moves',
    ),
    ...objectiveLines(page, [latency]).legend,
  ],
  switches: ({ windows }) => {
    const options = windows?.figures.map(({ figure, label }) => ({ value: figure, label })) ?? [];
    return options.length < 2 ? [] : [{ name: 'latency', label: 'Latency', options }];
  },
  drawable: ({ windows }) => windows !== null,
  table: {
    from: 'strips',
    columns: {
      variant: 'variant',
      x: 'time',
      figure: 'figure',
      ms: 'latency, ms',
      requestsPerS: 'requests/s',
      copying: 'copying',
    },
  },
  wholeRun: { axis: ({ windows }) => windows?.time, fields: ['x'] },
  spec: (page) => {
    const names = page.variants.map(({ name }) => name);
    return {
      config: CHART_CONFIG,
      datasets: { strips: [], references: [], extent: [] },
      data: { name: 'strips' },
      facet: { row: { ...nominalField('variant'), header: null, sort: names } },
      spec: {
        width: 600,
        height: names.length <= 1 ? 170 : names.length <= 3 ? 104 : 80,
        layer: layersOf({ ...page, time: page.windows?.time ?? page.time }),
      },
    };
  },
  data: (page, choice) => {
    const { windows } = page;
    if (windows === null) return { strips: [], references: [], extent: [] };
    const strips = page.variants.flatMap((variant, i) => {
      const run = windows.variants[i];
      const caption = page.variants.length > 1 ? variantLabelForStrip(page, variant, 40) : '';
      const ticks = i === page.variants.length - 1 ? runClockRows(windows.time, choice.widthPx) : [];
      const rows: ChartRow[] = [
        { kind: 'name', caption },
        ...(run ? [...eventRows(windows, i, choice), ...windowRows(run, windows, choice)] : []),
        ...ticks.map((tick) => ({ ...tick, kind: 'tick' })),
      ];
      return rows.map((row): ChartRow => ({ ...row, variant: variant.name, own: variantColour(variant.colour) }));
    });
    const references = objectiveLines(page, [choice.latency]).rows.map(({ y }) => ({ y: Math.max(MIN_MS, y) }));
    return { strips, references, extent: extentOf([...strips, ...references]) };
  },
};

function layersOf(page: PageData): Layer[] {
  const x = timeEncoding(page, 'x', false);
  const y = { ...quantitativeField('y'), scale: { type: 'log', nice: false }, axis: LATENCY_AXIS } as const;
  const points = filterByKind('point');
  return [
    {
      transform: filterByKind('incident'),
      mark: { type: 'rect', fill: 'var(--band)', clip: true },
      encoding: { x, x2: { field: 'end' } },
    },
    { data: { name: 'extent' }, mark: { type: 'rule', opacity: 0 }, encoding: { y } },
    {
      data: { name: 'references' },
      mark: { type: 'rule', stroke: 'var(--bad)', strokeDash: [2, 3] },
      encoding: { y },
    },
    { transform: filterByKind('event'), mark: { type: 'rule', stroke: 'var(--fault)', opacity: 0.5 }, encoding: { x } },
    {
      transform: [...points, { filter: 'datum.isWorst' }],
      mark: { type: 'point', size: 200, stroke: 'var(--ink)', strokeWidth: 1, opacity: 1 },
      encoding: { x, y },
    },
    {
      transform: points,
      mark: { type: 'circle', size: 64, fill: VARIANT_COLOUR_EXPRESSION, opacity: 1 },
      encoding: { x, y, tooltip: nominalField('tooltip') },
    },
    {
      transform: [...points, { filter: 'datum.value' }],
      mark: { type: 'text', align: { expr: 'datum.align' }, baseline: 'bottom', dy: -9 },
      encoding: { x, y, text: nominalField('value') },
    },
    {
      transform: filterByKind('name'),
      ...CAPTION_LAYER,
      mark: { ...CAPTION_LAYER.mark, fill: VARIANT_COLOUR_EXPRESSION },
    },
    eventLabelLayer(page, false, "datum.kind === 'label'", page.variants.length > 1 ? 21 : 5),
    ...runClockLayers(page, { transform: filterByKind('tick') }, 'child_height'),
  ];
}

/** The faults of a variant. They are named unless the strip above has the same. */
function eventRows({ variants, time }: Windows, index: number, choice: ViewSelection): ChartRow[] {
  const { events = [], incidents = [] } = variants[index] ?? {};
  const bands = events.map(({ atMs, label }) => ({ label, start: atMs / time.msPerUnit, end: Infinity }));
  const isNamed = JSON.stringify(events) !== JSON.stringify(variants[index - 1]?.events);
  const labels = isNamed ? placeEventLabels(bands, { ...choice, from: 0, to: time.end }) : [];
  return [
    ...incidents.map(({ atMs, endMs }) => ({
      kind: 'incident',
      x: atMs / time.msPerUnit,
      end: endMs / time.msPerUnit,
    })),
    ...bands.map(({ start }) => ({ kind: 'event', x: start })),
    ...labels.map((row) => ({ ...row, kind: 'label' })),
  ];
}

function windowRows({ windows }: Windows['variants'][number], { time }: Windows, choice: ViewSelection): ChartRow[] {
  const dots = windows.flatMap(({ latencies, ...window }) => {
    const ms = latencies[choice.latency];
    const x = window.atMs / time.msPerUnit;
    return ms === undefined ? [] : { ...window, ms, x, xPx: (choice.widthPx * x) / time.end };
  });
  const alignAt = (xPx: number) =>
    xPx < VALUE_WIDTH_PX / 2 ? 'left' : xPx > choice.widthPx - VALUE_WIDTH_PX / 2 ? 'right' : 'center';
  return dots.map(({ atMs, ms, x, xPx, requestsPerS, isCopying, isWorst }, i) => {
    // Of dots that stand close together, only the highest gets its value written.
    const isCovered = dots.some(
      (other, j) => Math.abs(other.xPx - xPx) < VALUE_WIDTH_PX && (other.ms > ms || (other.ms === ms && j < i)),
    );
    const load = `${formatNumber(requestsPerS)} requests/s${isCopying ? ', while data is copied' : ''}`;
    return {
      kind: 'point',
      x,
      y: Math.max(MIN_MS, ms),
      figure: choice.latency,
      ms,
      requestsPerS,
      copying: isCopying ? 'yes' : 'no',
      isWorst: Number(isWorst),
      value: isCovered ? '' : formatMs(ms),
      align: alignAt(xPx),
      tooltip: `${formatRunClock(atMs)}: ${formatMs(ms)} at ${load}`,
    };
  });
}

/** The two ends of the latency axis. */
function extentOf(rows: readonly ChartRow[]): ChartRow[] {
  const values = rows.flatMap(({ y }) => (typeof y === 'number' ? y : []));
  const high = HEADROOM.above * Math.max(MIN_MS, ...values);
  return [{ y: Math.min(high / MIN_SPAN, Math.min(...values) / HEADROOM.below) }, { y: high }];
}
