import { formatBytes, shorten } from '../answer/format.ts';
import type { Chart } from './chart.ts';
import { type PageData, sideBySideVariants, type ViewSelection } from './data/model.ts';
import type { TransferMatrixCell } from './data/transfers.ts';
import { causeColour, causeLegend, moveCausesOf } from './parts/causes.ts';
import { CHART_CONFIG, nominalField, pixelField, quantitativeField, Y_AXIS_WIDTH_PX } from './parts/layers.ts';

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
  legend: (page, choice) => {
    const { transfers } = drawnMatrix(page, choice);
    return causeLegend(page).filter(([, cause]) => transfers.some((one) => one.cause === cause));
  },
  variants: (page, choice) => [transferMatrixVariantIndex(page, choice)],
  switches: () => [],
  drawable: (page) => page.senders.length > 0,
  table: { from: 'bars', columns: { sender: 'from', receiver: 'to', cause: 'cause', bytes: 'bytes' } },
  spec: () => {
    // Each variant has its own rows and columns, so x is a share of the width, and y is in pixels.
    const x = { ...quantitativeField('x'), scale: { domain: [0, 1] }, axis: null };
    const y = pixelField('y');
    const span = { x, x2: { field: 'x2' }, y, y2: { field: 'y2' } };
    return {
      config: { ...CHART_CONFIG, padding: { left: 0, right: 0, top: 4, bottom: 4 } },
      autosize: { type: 'pad', resize: true },
      width: 600,
      height: ROW_PX,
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
    const matrix = drawnMatrix(page, choice);
    const rows = matrix.senders.length;
    const columns = matrix.receivers.length;
    const lines = [
      ...Array.from({ length: rows + 1 }, (_, y) => ({ x: 0, x2: columns, y, y2: y })),
      ...matrix.receivers.map((_, x) => ({ x, x2: x, y: 0, y2: rows })),
    ];
    const place = <T extends { x: number; y: number; x2?: number; y2?: number }>(row: T) => ({
      ...row,
      x: row.x / columns,
      x2: (row.x2 ?? row.x) / columns,
      y: row.y * ROW_PX,
      y2: (row.y2 ?? row.y) * ROW_PX,
    });
    return {
      lines: lines.map(place),
      bars: barRows(page, matrix).map(place),
      names: labelRows(matrix, choice).map(place),
    };
  },
};

type Matrix = ReturnType<typeof drawnMatrix>;

/** The matrix of the drawn variant, without the rows and columns that only other variants fill. */
function drawnMatrix(page: PageData, choice: ViewSelection) {
  const all = page.variants[transferMatrixVariantIndex(page, choice)]?.transfers ?? [];
  const used = (end: 'from' | 'to') => [...new Set(all.map((one) => one[end]))].sort((a, b) => a - b);
  const rows = used('from');
  const columns = used('to');
  return {
    senders: rows.map((i) => page.senders[i] ?? ''),
    receivers: columns.map((i) => page.receivers[i] ?? ''),
    transfers: all.map((one) => ({ ...one, from: rows.indexOf(one.from), to: columns.indexOf(one.to) })),
  };
}

/** The index of the variant to draw: the chosen one if it moved data, or else its neighbour or any other that did. */
export function transferMatrixVariantIndex(page: PageData, { variant }: ViewSelection): number {
  const preferred = [variant, ...sideBySideVariants(page, variant), ...page.variants.keys()];
  return preferred.find((index) => page.variants[index]?.transfers.length) ?? variant;
}

/** One bar for each pair of nodes, stacked by cause from the left. A full cell is the same in all variants. */
function barRows(page: PageData, { senders, receivers, transfers }: Matrix) {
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
        sender: senders[one.from] ?? '',
        receiver: receivers[one.to] ?? '',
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
function labelRows({ senders, receivers, transfers }: Matrix, choice: ViewSelection) {
  const rows = senders.length;
  const columns = receivers.length;
  const angle = choice.widthPx / columns < LABEL_PX ? -90 : 0;
  const total = (end: 'from' | 'to', i: number): string => {
    const bytes = transfers.reduce((sum, one) => sum + (one[end] === i ? one.bytes : 0), 0);
    return bytes === 0 ? '' : formatBytes(bytes);
  };
  const below = angle === 0 ? 'left' : 'right';
  const top = angle === 0 ? -0.5 : -0.2;
  const offset = angle === 0 ? 0 : 0.5;
  return [
    ...senders.flatMap((name, i) => [
      { role: 'name', label: shorten(name, 12), x: 0, y: i + 0.5, align: 'right', angle: 0, dx: -7 },
      { role: 'sum', label: total('from', i), x: columns, y: i + 0.5, align: 'left', angle: 0, dx: 6 },
    ]),
    ...receivers.flatMap((name, i) => [
      { role: 'name', label: shorten(name, 12), x: i + offset, y: top, align: 'left', angle, dx: 0 },
      { role: 'sum', label: total('to', i), x: i + offset, y: rows + 0.5 - offset / 2, align: below, angle, dx: 0 },
    ]),
  ];
}
