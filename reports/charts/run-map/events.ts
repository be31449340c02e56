import type { Clock } from '../../answer/format.ts';
import { countWithNoun } from '../../answer/format.ts';
import { bandsIn, placeLabels } from '../data/event-labels.ts';
import type { EventBand } from '../data/model.ts';
import { clockTicks, type TimeAxis } from '../data/time-axis.ts';
import { type Frame, xOf } from './frame.ts';
import { CHARACTER_PX, type Marks, text, widthOf } from './marks.ts';

/** What the rows of the run map share: the events, the warm-up and the clock. */

export const EVENT_LINE_PX = 15;
const MAX_LINES = 3;
/** Bold text is this much wider. */
const BOLD = 1.1;
/** More lines than this through the rows, as a failure log has, would hide the cells. */
const MAX_RULES = 24;

export interface EventLabel {
  readonly band: EventBand;
  readonly text: string;
  readonly align: 'left' | 'right';
  /** Counted from the rows upwards. */
  readonly line: number;
}

/** The labels of as many events as fit above the rows. */
export function placeEvents(bands: readonly EventBand[], frame: Frame): EventLabel[] {
  const shown = bandsIn(bands, frame);
  const labels = placeLabels(
    shown.map(({ start, label }) => ({ xPx: xOf(frame, start) - frame.left, label })),
    { widthPx: frame.right - frame.left, rows: MAX_LINES, characterPx: BOLD * CHARACTER_PX },
  );
  return shown.flatMap((band, i) => {
    const label = labels[i];
    return label ? { band, text: label.text, align: label.align, line: label.row } : [];
  });
}

/** The label of each event with a bar for its duration, and a line through the block where it begins. */
export function eventMarks(
  bands: readonly EventBand[],
  labels: readonly EventLabel[],
  frame: Frame,
  { top, rowsTop, bottom }: { readonly top: number; readonly rowsTop: number; readonly bottom: number },
): Marks {
  const lines = 1 + Math.max(-1, ...labels.map(({ line }) => line));
  const baseOf = (line: number) => top + EVENT_LINE_PX * (lines - line);
  const shown = bandsIn(bands, frame);
  const starts = shown.filter(({ start }) => start >= frame.from);
  const unnamed = labels.length === 0 ? 0 : shown.length - labels.length;
  return {
    spans: labels
      .filter(({ band }) => band.isUndone)
      .map(({ band, line }) => ({
        from: band.start,
        to: band.end,
        y: baseOf(line) - 3,
        y2: baseOf(line) - 1,
        fill: 'var(--fault)',
      })),
    rules: starts.map((band) => {
      const x = xOf(frame, band.start);
      const label = labels.find((each) => each.band === band);
      const y = label ? baseOf(label.line) - 3 : rowsTop - 3;
      return { x, x2: x, y, y2: starts.length > MAX_RULES ? rowsTop : bottom, colour: 'fault', dash: 3 };
    }),
    // The line of another event must not run through a label.
    boxes: labels.map(({ band, line, align, text: label }) => {
      const x = xOf(frame, band.start) - (align === 'right' ? BOLD * widthOf(label) : 0);
      return {
        x,
        x2: x + BOLD * widthOf(label),
        y: baseOf(line) - 14,
        y2: baseOf(line) - 3,
        fill: 'var(--page)',
        stroke: 'none',
      };
    }),
    texts: [
      ...labels.map(({ band, line, align, text: label }) =>
        text(xOf(frame, band.start), baseOf(line) - 9, label, { align, colour: 'fault', size: 11, weight: 600 }),
      ),
      ...(unnamed > 0
        ? [
            text(0, top + 6, frame.isNarrow ? `+${unnamed}` : `+ ${countWithNoun(unnamed, 'event')}`, {
              colour: 'fault',
            }),
          ]
        : []),
    ],
  };
}

/** Shades the warm-up of a block around its rows. The cells keep their colours, or a steady load would seem to rise. */
export function warmupMarks({ warmup }: TimeAxis, frame: Frame, y: number, y2: number): Marks {
  if (warmup <= frame.from) return {};
  const x = xOf(frame, warmup);
  return {
    spans: [{ from: 0, to: warmup, y: y - 3, y2, fill: 'var(--grid)' }],
    rules: [{ x, x2: x, y: y - 3, y2, colour: 'muted', dash: 0 }],
  };
}

/** The time axis below the last block. */
export function clockMarks({ clock, msPerUnit }: { clock: Clock; msPerUnit: number }, frame: Frame, y: number): Marks {
  // A wide axis gets fewer labels than would fit.
  const roomPx = (frame.right - frame.left) / (frame.isNarrow ? 1 : 1.5);
  const ticks = clockTicks(clock, frame.from * msPerUnit, frame.to * msPerUnit, roomPx).map(({ atMs, label }) => {
    return { x: xOf(frame, atMs / msPerUnit), label };
  });
  return {
    rules: ticks.map(({ x }) => ({ x, x2: x, y, y2: y + 13, colour: 'rule', dash: 0 })),
    texts: ticks.map(({ x, label }) => text(x + 3, y + 9, label, { size: 11 })),
  };
}
