import { formatBytes, formatPercent } from '../../answer/format.ts';
import type { HeldData } from '../../run/holdings.ts';
import type { PageData } from '../data/model.ts';
import { type Frame, SIDE_GAP_PX } from './frame.ts';
import type { Block } from './layout.ts';
import { joinMarks, type Marks, text } from './marks.ts';

/** The bars beside the rows of the run map: the data of each node at the start and at the end. */

const FIGURES_PX = 118;
/** A smaller change, as a share of the whole scale, gets no figures, and a smaller peak no mark. */
const MIN_CHANGE = 0.02;
const PEAK_WIDTH = 0.015;

export function formatHeld({ hasFills }: PageData, value: number): string {
  return hasFills ? formatPercent(Math.round(100 * value) / 100, 3) : formatBytes(value);
}

/** The value at which a bar is full. All shown variants share it. */
export function heldScale({ hasFills }: PageData, blocks: readonly Block[]): number {
  const all = blocks.flatMap(({ heat }) => heat.rows.flatMap(({ data }) => data ?? []));
  return Math.max(hasFills ? 1 : 0, ...all.flatMap(Object.values));
}

export function hasPeak({ start, end, peak }: HeldData, scale: number): boolean {
  return peak - Math.max(start, end) >= MIN_CHANGE * scale;
}

export function heldDataMarks(page: PageData, block: Block, frame: Frame, scale: number): Marks {
  const { heat, rowsY, rowPx, dataHeadingY, variant } = block;
  const left = frame.right + (frame.isNarrow ? SIDE_GAP_PX / 2 : SIDE_GAP_PX);
  const right = frame.widthPx - (frame.isNarrow ? 1 : FIGURES_PX);
  const xOf = (value: number) => left + ((right - left) * value) / scale;
  const fullest = Math.max(...heat.rows.map(({ data }) => data?.end ?? 0));
  const bars = heat.rows.flatMap(({ data }, i): Marks[] => {
    if (data === null) return [];
    const { start, end, peak } = data;
    const y = (rowsY[i] ?? 0) + 1;
    const y2 = y + rowPx - 3;
    const box = (from: number, to: number, fill: string, stroke = 'none') =>
      to > from ? [{ x: xOf(from), x2: xOf(to), y, y2, fill, stroke }] : [];
    const hasChanged = Math.abs(end - start) >= MIN_CHANGE * scale;
    const isFullest = page.hasFills && end === fullest;
    const figures = hasChanged ? `${formatHeld(page, start)} → ${formatHeld(page, end)}` : formatHeld(page, end);
    const isOver = end > (variant.fillLimit ?? Infinity);
    const colour = isOver ? 'bad' : isFullest ? 'ink' : 'muted';
    const style = { align: 'right', colour, weight: isFullest ? 600 : 400 } as const;
    return [
      {
        boxes: [
          ...box(0, page.hasFills ? 1 : 0, 'var(--raised)'),
          ...box(0, Math.min(start, end), 'var(--rule)'),
          ...box(start, end, 'var(--accent)'),
          ...box(variant.fillLimit ?? end, end, 'var(--bad)'),
          ...box(end, hasChanged ? start : end, 'var(--page)', 'var(--muted)'),
          ...(hasPeak(data, scale) ? box(peak - PEAK_WIDTH * scale, peak, 'var(--bad)') : []),
        ],
        texts:
          (hasChanged || isFullest || isOver) && !frame.isNarrow
            ? [text(frame.widthPx - 1, (y + y2) / 2, figures, style)]
            : [],
      },
    ];
  });
  if (bars.length === 0) return {};
  const place = frame.isNarrow && ({ x: right, align: 'right' } as const);
  return joinMarks([{ texts: [text(left, dataHeadingY, headingOf(page, block, frame), { ...place })] }, ...bars]);
}

function headingOf({ hasFills, time }: PageData, { heat, variant }: Block, frame: Frame): string {
  const isZoomed = frame.from > 0 || frame.to < time.end;
  if (frame.isNarrow) return `${hasFills ? 'fill' : 'data'}${isZoomed ? ', whole run' : ''}`;
  const noun = hasFills ? 'disk fill' : 'data held';
  if (variant.lateBytes >= 1) return `${noun}, before the late copying`;
  if (heat.rows.every(({ data }) => data === null || data.start === data.end)) return `${noun}, unchanged`;
  return isZoomed ? `${noun} over the whole run` : `${noun}, start → end`;
}
