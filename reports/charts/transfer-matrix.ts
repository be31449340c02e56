import type { Field, PositionDef } from 'vega-lite/types_unstable/channeldef.js';
import { formatBytes, shorten } from '../answer/format.ts';
import type { Chart, ChartRow } from './chart.ts';
import { type PageData, sideBySideVariants, type ViewSelection } from './data/model.ts';
import type { TransferMatrixCell } from './data/transfers.ts';
import { causeColour, causeLegend, moveCausesOf } from './parts/causes.ts';
import { CHART_CONFIG, nominalField, Y_AXIS_WIDTH_PX } from './parts/layers.ts';

const ROW_PX = 20;
/** The width of the column that shows each sender's total. */
const SUMS_PX = 64;
/** Columns narrower than this get rotated labels. */
const LABEL_PX = 58;
/** The minimum length of a bar, as a share of its cell, so that even a tiny transfer is visible. */
const MIN_BAR = 0.015;
/** The maximum length of a bar, as a share of its cell, which leaves a gap between columns. */
const MAX_BAR = 0.9;

/** Bytes moved between nodes: a row for each sender, a column for each receiver. */
export const transferMatrix: Chart = {
  id: 'transfers',
  timed: false,
  marginPx: Y_AXIS_WIDTH_PX + SUMS_PX,
  absent: 'No node sent data to another.',
  title: () => 'Where did the bytes go?',
  look: () =>
    'Rows send, columns receive, and a bar’s length is bytes, also those after the traffic. Any replica may send, ' +
    'not only the former owner. Look for a node that few senders fill, and for nodes that both send and receive.',
  legend: causeLegend,
  variants: (page, choice) => [transferMatrixVariantIndex(page, choice)],
  switches: () => [],
  drawable: (page) => page.senders.length > 0,
  table: { from: 'bars', columns: { sender: 'from', receiver: 'to', cause: 'cause', bytes: 'bytes' } },
  spec: (page) => {
    const place = (field: 'x' | 'y'): PositionDef<Field> => ({
      field,
      type: 'quantitative',
      scale: {
        domain: [0, field === 'x' ? page.receivers.length : page.senders.length],
        reverse: field === 'y',
        nice: false,
        zero: false,
      },
      axis: null,
    });
    const x = place('x');
    const y = place('y');
    const span = { x, x2: { field: 'x2' }, y, y2: { field: 'y2' } };
    return {
      config: { ...CHART_CONFIG, padding: { left: 0, right: 0, top: 4, bottom: 4 } },
      width: 600,
      height: page.senders.length * ROW_PX,
      datasets: { lines: [], bars: [], names: [] },
      layer: [
        { data: { name: 'lines' }, mark: { type: 'rule', stroke: 'var(--grid)' }, encoding: span },
        { data: { name: 'bars' }, mark: { type: 'rect', fill: { expr: 'datum.colour' } }, encoding: span },
        {
          data: { name: 'names' },
          mark: {
            type: 'text',
            align: { expr: 'datum.align' },
            baseline: 'middle',
            angle: { expr: 'datum.angle' },
            dx: { expr: 'datum.dx' },
            fill: { expr: "datum.role === 'sum' ? 'var(--ink)' : 'var(--muted)'" },
            fontSize: 10.5,
          },
          encoding: { x, y, text: nominalField('label') },
        },
      ],
    };
  },
  data: (page, choice) => {
    const transfers = page.variants[transferMatrixVariantIndex(page, choice)]?.transfers ?? [];
    const rows = page.senders.length;
    const columns = page.receivers.length;
    return {
      lines: [
        ...Array.from({ length: rows + 1 }, (_, y) => ({ x: 0, x2: columns, y, y2: y })),
        ...page.receivers.map((_, x) => ({ x, x2: x, y: 0, y2: rows })),
      ],
      bars: barRows(page, transfers),
      names: labelRows(page, transfers, choice),
    };
  },
};

/** The index of the variant to draw: the chosen one if it moved data, or else its neighbour or any other that did. */
export function transferMatrixVariantIndex(page: PageData, { variant }: ViewSelection): number {
  const preferred = [variant, ...sideBySideVariants(page, variant), ...page.variants.keys()];
  return preferred.find((index) => page.variants[index]?.transfers.length) ?? variant;
}

/** One bar for each pair of nodes, stacked by cause from the left. All variants share one scale. */
function barRows(page: PageData, transfers: readonly TransferMatrixCell[]): ChartRow[] {
  const cell = (one: TransferMatrixCell): number => one.from * page.receivers.length + one.to;
  let most = 1;
  for (const variant of page.variants) {
    const sums = new Map<number, number>();
    for (const one of variant.transfers) sums.set(cell(one), (sums.get(cell(one)) ?? 0) + one.bytes);
    most = Math.max(most, ...sums.values());
  }
  const drawn = new Map<number, number>();
  const order = moveCausesOf(page);
  return [...transfers]
    .sort((a, b) => order.indexOf(a.cause) - order.indexOf(b.cause))
    .map((one) => {
      const start = drawn.get(cell(one)) ?? one.to;
      const end = start + Math.max(MIN_BAR, (MAX_BAR * one.bytes) / most);
      drawn.set(cell(one), end);
      return {
        sender: page.senders[one.from] ?? '',
        receiver: page.receivers[one.to] ?? '',
        cause: one.cause,
        colour: causeColour(one.cause),
        bytes: one.bytes,
        x: start,
        x2: end,
        y: one.from + 0.2,
        y2: one.from + 0.8,
      };
    });
}

/** The names and totals of senders and receivers. The receivers' labels are rotated if columns are narrow. */
function labelRows(page: PageData, transfers: readonly TransferMatrixCell[], choice: ViewSelection): ChartRow[] {
  const rows = page.senders.length;
  const columns = page.receivers.length;
  const angle = choice.widthPx / columns < LABEL_PX ? -90 : 0;
  const total = (end: 'from' | 'to', i: number): string => {
    const bytes = transfers.reduce((sum, one) => sum + (one[end] === i ? one.bytes : 0), 0);
    return bytes === 0 ? '' : formatBytes(bytes);
  };
  const below = angle === 0 ? 'left' : 'right';
  const top = angle === 0 ? -0.5 : -0.2;
  const offset = angle === 0 ? 0 : 0.5;
  return [
    ...page.senders.flatMap((name, i) => [
      { role: 'name', label: shorten(name, 12), x: 0, y: i + 0.5, align: 'right', angle: 0, dx: -7 },
      { role: 'sum', label: total('from', i), x: columns, y: i + 0.5, align: 'left', angle: 0, dx: 6 },
    ]),
    ...page.receivers.flatMap((name, i) => [
      { role: 'name', label: shorten(name, 12), x: i + offset, y: top, align: 'left', angle, dx: 0 },
      { role: 'sum', label: total('to', i), x: i + offset, y: rows + 0.5 - offset / 2, align: below, angle, dx: 0 },
    ]),
  ];
}
