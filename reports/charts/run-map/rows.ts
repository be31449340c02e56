import { meanOf } from '../../../sim/base/collections.ts';
import { formatNumber, shorten } from '../../answer/format.ts';
import { binSpan, runsOfEqualValues } from '../data/bins.ts';
import type { HeatMetric } from '../data/metrics.ts';
import type { HeatmapData } from '../data/model.ts';
import { type Frame, isInFrame, xOf } from './frame.ts';
import { heatLevel } from './heat-scale.ts';
import { type Block, GROUP_HEADING_PX, nameRoomPx } from './layout.ts';
import { CHARACTER_PX, joinMarks, type Marks, type Text, text, widthOf } from './marks.ts';

/** The rows of the run map: each node's name, its load over time, and why it was hot. */

export type HeatRow = HeatmapData['rows'][number];

/** The fill for each state of a node other than `up`. A node that is not in the cluster stays blank. */
export const STATE_FILL: Readonly<Record<string, string>> = {
  down: 'url(#state-down)',
  paused: 'url(#state-paused)',
  draining: 'url(#state-draining)',
};
const MIN_HOST_LENGTH = 4;
const MAX_CAUSE_LABELS = { wide: 6, narrow: 2 };
/** Hot blocks lie close if no more than this share of the axis is between them. */
const NEAR_SHARE = 0.1;

export function rowMarks(block: Block, frame: Frame, metric: HeatMetric, steps: readonly number[]): Marks {
  const { heat, rowsY, rowPx } = block;
  const placed = heat.rows.map((row, i) => ({ row, y: rowsY[i] ?? 0, y2: (rowsY[i] ?? 0) + rowPx - 1 }));
  const cells = placed.flatMap(({ row, y, y2 }) =>
    cellsOf(heat, row, metric, steps).map(({ from, to, level }) => ({ from, to, y, y2, fill: `var(--h${level})` })),
  );
  const states = placed.flatMap(({ row, y, y2 }) =>
    row.states.map(({ from, to, state }) => ({ from, to, y, y2, fill: STATE_FILL[state] ?? 'var(--page)' })),
  );
  const hot = new Set(heat.hot.filter((each) => isInFrame(frame, each)).map(({ row }) => heat.rows[row]));
  const length = Math.floor(nameRoomPx(frame) / CHARACTER_PX);
  // The hosts stand in a column of their own before the names, if both fit.
  const nameLength = Math.max(0, ...heat.rows.map(({ name, showsHost }) => (showsHost ? name.length : 0)));
  const hostX = frame.left - 6 - (nameLength + 1) * CHARACTER_PX;
  const names = placed.flatMap(({ row, y, y2 }) => [
    text(frame.left - 6, (y + y2) / 2, shortenInMiddle(row.name, length), {
      align: 'right',
      ...(hot.has(row) && { colour: 'ink', weight: 600 }),
    }),
    ...(row.showsHost && row.host && length - nameLength > MIN_HOST_LENGTH
      ? [text(hostX, (y + y2) / 2, shortenInMiddle(row.host, length - nameLength - 1), { align: 'right' })]
      : []),
  ]);
  const hasSections = !frame.isNarrow && new Set(heat.rows.map(({ section }) => section)).size > 1;
  const begins = (part: 'section' | 'heading', i: number) => heat.rows[i]?.[part] !== heat.rows[i - 1]?.[part];
  const headings = placed.flatMap(({ row: { heading }, y }, i) =>
    heading && begins('heading', i) ? text(0, y - GROUP_HEADING_PX / 2 + 1, heading, { colour: 'ink', size: 10 }) : [],
  );
  const sections = placed
    .filter((_, i) => hasSections && (begins('section', i) || begins('heading', i)))
    .map(({ row, y, y2 }) => text(0, (y + y2) / 2, shorten(row.section, 9), { size: 9.5 }));
  return {
    spans: [...cells, ...states].filter((span) => isInFrame(frame, span)),
    texts: [...names, ...headings, ...sections, ...endNote(block, frame)],
  };
}

export function selectedRowMarks({ heat, rowsY, rowPx }: Block, { left, right }: Frame, node: string): Marks {
  const selected = rowsY.filter((_, i) => heat.rows[i]?.name === node);
  return {
    boxes: selected.map((y) => ({
      x: left,
      x2: right,
      y: y - 0.5,
      y2: y + rowPx - 0.5,
      fill: 'none',
      stroke: 'var(--ink)',
    })),
  };
}

/** Explains the blank beside a run that is shorter than another. */
function endNote({ heat: { starts, width }, rowsY }: Block, frame: Frame): Text[] {
  const x = xOf(frame, starts.length * width) + 8;
  const isSliver = x - frame.left < (frame.right - frame.left) / 5 && !frame.isNarrow;
  const note = `this run has ended${isSliver ? '; drag across it to zoom' : ''}`;
  return x + widthOf(note) < frame.right ? [text(x, (rowsY[0] ?? 0) + 5, note)] : [];
}

/** Names such as network addresses differ only at their ends. */
function shortenInMiddle(name: string, length: number): string {
  const letters = [...name];
  if (letters.length <= length) return name;
  const tail = Math.ceil(length / 2);
  return `${letters.slice(0, length - tail - 1).join('')}…${letters.slice(-tail).join('')}`;
}

/** Merges neighbouring bins of one colour into one cell. A node that is out has none. */
function cellsOf(heat: HeatmapData, row: HeatRow, metric: HeatMetric, steps: readonly number[]) {
  const values = row.load[metric];
  const out = row.states.filter(({ state }) => state !== 'draining' && state !== 'paused');
  const levels = values.map((value, bin) => {
    const { from, to } = binSpan(heat, bin, bin + 1);
    const isOut = out.some((span) => span.from <= from && span.to >= to - heat.width / 1_000);
    return value === null || isOut ? null : heatLevel(value, steps);
  });
  return runsOfEqualValues(levels).flatMap(({ value: level, from, to }) =>
    level === null ? [] : { ...binSpan(heat, from, to), level },
  );
}

/**
 * Labels each hot block once with its cause. Blocks of one cause that lie close in time count as one. If the node is
 * hot under the other variant too, the label has its queue, which tells the two apart.
 */
export function causeMarks(block: Block, blocks: readonly Block[], frame: Frame): Marks {
  const { heat, rowsY, rowPx } = block;
  const lengthOf = ({ from, to }: HeatmapData['hot'][number]) => xOf(frame, to) - xOf(frame, from);
  const longestFirst = heat.hot.filter((each) => isInFrame(frame, each)).sort((a, b) => lengthOf(b) - lengthOf(a));
  const near = NEAR_SHARE * (frame.to - frame.from);
  const named = [...Map.groupBy(longestFirst, ({ label }) => label).values()]
    .flatMap((same) =>
      same.filter((one, i) => !same.slice(0, i).some(({ from, to }) => from <= one.to + near && to >= one.from - near)),
    )
    .sort((a, b) => lengthOf(b) - lengthOf(a));
  const labels: { x: number; x2: number; y: number; label: string }[] = [];
  for (const hot of named) {
    const isShared = blocks.some((other) => other !== block && isHotIn(other.heat, heat.rows[hot.row]?.name, hot));
    const queue = isShared && !frame.isNarrow ? meanQueue(heat, hot) : null;
    const label = queue === null ? hot.label : `${hot.label}, mean queue ${formatNumber(queue, 2)}`;
    const y = (rowsY[hot.row] ?? 0) + (rowPx - 1) / 2;
    const widthPx = widthOf(label) + 4;
    const fromPx = xOf(frame, hot.from);
    const toPx = xOf(frame, hot.to);
    const inside = toPx - fromPx >= 1.3 * widthPx ? [(fromPx + toPx - widthPx) / 2] : [];
    const x = [...inside, toPx + 2, fromPx - 2 - widthPx, fromPx].find(
      (px) => px >= frame.left && px + widthPx <= frame.right,
    );
    const isFree = (px: number) =>
      labels.every((other) => Math.abs(other.y - y) >= rowPx || other.x > px + widthPx || other.x2 < px);
    if (x !== undefined && isFree(x) && labels.length < MAX_CAUSE_LABELS[frame.isNarrow ? 'narrow' : 'wide'])
      labels.push({ x, x2: x + widthPx, y, label });
  }
  return joinMarks(
    labels.map(({ x, x2, y, label }) => ({
      boxes: [{ x, x2, y: y - 5.5, y2: y + 5.5, fill: 'var(--page)', stroke: 'var(--muted)' }],
      texts: [text(x + 3, y, label, { colour: 'ink', size: 10 })],
    })),
  );
}

function isHotIn({ hot, rows }: HeatmapData, name: string | undefined, during: HeatmapData['hot'][number]): boolean {
  return hot.some(({ row, from, to }) => rows[row]?.name === name && from < during.to && to > during.from);
}

function meanQueue({ rows, width }: HeatmapData, { row, from, to }: HeatmapData['hot'][number]): number | null {
  return meanOf(rows[row]?.load.queue?.slice(Math.floor(from / width), Math.ceil(to / width)) ?? []);
}
