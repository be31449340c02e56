import { median } from 'simple-statistics';
import { formatPercent, shorten } from '../answer/format.ts';
import type { Chart, ChartRow } from './chart.ts';
import type { PageData, VariantData, ViewSelection } from './data/model.ts';
import {
  binMidpoint,
  filterByKind,
  HORIZONTAL_MARGINS_PX,
  lineMark,
  nominalField,
  quantitativeField,
  timeEncoding,
  Y_AXIS,
} from './parts/layers.ts';
import { stripChartData, stripChartSpec, variantLabelForStrip } from './parts/strips.ts';

/** A node gets a label if its lowest hit ratio is at least this far below the cluster's median. */
const MIN_DIP = 0.3;
/** Node labels that are closer together than this would overlap. */
const MIN_LABEL_GAP_PX = 60;
/** A node's label is drawn to the right of its point, unless this Vega expression finds it near the axis's end. */
const IS_AT_END = 'datum.t > from + 0.85 * (to - from)';

type Hits = NonNullable<VariantData['cacheHits']>;

/** The hit ratio of each data node's cache over time. */
export const cacheHitChart: Chart = {
  id: 'caches',
  timed: true,
  marginPx: HORIZONTAL_MARGINS_PX,
  absent: 'Data nodes have no read cache (cluster.data.cacheBytes): every read goes to a disk, and hashing saves none.',
  title: () => 'How warm are the caches?',
  look: () =>
    'The share of reads that data nodes serve from memory. Look for nodes that fall cold, and for how many are cold at once.',
  legend: (page) => [
    ['line', 'accent', 'all data nodes'],
    ['line', 'base', page.variants.some(({ cacheHits }) => cacheHits?.omitted) ? 'the coldest nodes' : 'each node'],
  ],
  switches: () => [],
  drawable: (page) => page.variants.some(({ cacheHits }) => cacheHits?.all.some((ratio) => ratio !== null)),
  table: {
    from: 'strips',
    columns: { variant: 'variant', node: 'node', t: 'time', ratio: 'hit ratio, share of reads' },
  },
  spec: (page) => {
    const x = timeEncoding(page, 't');
    const y = {
      ...quantitativeField('ratio'),
      scale: { domain: [0, 1.04], nice: false },
      axis: { ...Y_AXIS, values: [0, 0.5, 1], format: '.0%' },
    };
    return stripChartSpec(
      page,
      [
        {
          transform: filterByKind('node'),
          mark: lineMark('base', 0.9),
          encoding: { x, y, detail: nominalField('node') },
        },
        { transform: filterByKind('all'), mark: lineMark('accent', 1.8), encoding: { x, y } },
        {
          transform: [{ filter: "datum.kind === 'dip' && datum.t >= from && datum.t <= to" }],
          mark: {
            type: 'text',
            align: { expr: `${IS_AT_END} ? 'right' : 'left'` },
            dx: { expr: `${IS_AT_END} ? -8 : 8` },
            baseline: 'bottom',
            fontSize: 10,
          },
          encoding: { x, y, text: nominalField('node') },
        },
      ],
      { readout: 'datum.text' },
    );
  },
  data: (page, choice) => {
    const rows = page.variants.flatMap(({ name, cacheHits: hits }) => {
      if (hits === null) return [];
      const lines = hitRatioRows(page, hits);
      const own = choice.isTable
        ? lines.map((row) => ({ ...row, kind: 'point' }))
        : [...lines, ...dipLabelRows(page, hits, choice), ...hoverReadoutRows(page, hits)];
      return own.map((row) => ({ ...row, variant: name }));
    });
    return stripChartData(page, choice, rows, (variant) => variantLabelForStrip(page, variant, 48));
  },
};

function hitBinMidpoint({ time }: PageData, { width }: Hits, bin: number): number {
  return Number(((bin * width + Math.min(time.end, (bin + 1) * width)) / 2).toPrecision(6));
}

function hitRatioRows(page: PageData, hits: Hits): ChartRow[] {
  const line = (kind: string, node: string, ratios: Hits['all']) =>
    ratios.map((ratio, i) => ({ kind, node, t: hitBinMidpoint(page, hits, i), ratio }));
  return [...line('all', 'all', hits.all), ...hits.nodes.flatMap(({ name, ratios }) => line('node', name, ratios))];
}

function dipLabelRows(page: PageData, hits: Hits, { from, to, widthPx }: ViewSelection): ChartRow[] {
  const known = hits.all.filter((ratio) => ratio !== null);
  const usual = known.length === 0 ? 0 : median(known);
  const named: { kind: string; node: string; t: number; ratio: number }[] = [];
  for (const { name, ratios, lowest } of hits.nodes) {
    const t = hitBinMidpoint(page, hits, ratios.indexOf(lowest));
    const hasRoom = named.every((other) => Math.abs(other.t - t) > (MIN_LABEL_GAP_PX * (to - from)) / widthPx);
    if (lowest < usual - MIN_DIP && hasRoom) named.push({ kind: 'dip', node: shorten(name, 16), t, ratio: lowest });
  }
  return named;
}

/** Rows for the hover text. They use the page's time bins, which are finer than the bins of the hit ratios. */
function hoverReadoutRows({ time }: PageData, { width, all, nodes }: Hits): ChartRow[] {
  return time.starts.flatMap((_, i) => {
    const t = binMidpoint(time, i);
    const bin = Math.floor(t / width);
    const ratio = all[bin] ?? null;
    const [coldest] = nodes
      .flatMap(({ name, ratios }) => (ratios[bin] == null ? [] : { name, ratio: ratios[bin] }))
      .sort((a, b) => a.ratio - b.ratio);
    if (ratio === null || coldest === undefined) return [];
    const text = `${formatPercent(ratio)}; ${shorten(coldest.name, 16)} ${formatPercent(coldest.ratio)}`;
    return { kind: 'point', node: 'all', t, ratio, text };
  });
}
