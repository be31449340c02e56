import { shorten } from '../../answer/format.ts';
import type { EventBand } from './model.ts';

const GAP_PX = 8;
const MIN_LENGTH = 8;

interface LabelRoom {
  readonly widthPx: number;
  readonly rows: number;
  readonly characterPx: number;
}

export interface PlacedLabel {
  readonly text: string;
  readonly row: number;
  /** `left` if the text begins at its event, and `right` if it ends there. */
  readonly align: 'left' | 'right';
}

/** The events that begin in the zoomed time, and those that are undone in it or later. These stand at its edge. */
export function bandsIn(bands: readonly EventBand[], { from, to }: { from: number; to: number }): EventBand[] {
  return bands
    .filter(({ start, end, isUndone }) => start <= to && (start >= from || (isUndone && end > from)))
    .map((band) => (band.start < from ? { ...band, label: `${band.label} (began earlier)` } : band));
}

/**
 * Places the labels of events on a time axis, in order of time. A label always touches its event, since beside it a
 * reader would take it for another time. One that fits in no row is undefined.
 */
export function placeLabels(
  events: readonly { readonly xPx: number; readonly label: string }[],
  { widthPx, rows, characterPx }: LabelRoom,
): (PlacedLabel | undefined)[] {
  const freePx = new Array<number>(rows).fill(Number.NEGATIVE_INFINITY);
  return events.map(({ xPx, label }) => {
    const text = shorten(label, Math.max(MIN_LENGTH, Math.floor(Math.max(xPx, widthPx - xPx) / characterPx)));
    const lengthPx = [...text].length * characterPx;
    const align = xPx + lengthPx <= widthPx ? 'left' : 'right';
    const fromPx = align === 'left' ? xPx : xPx - lengthPx;
    const row = freePx.findIndex((px) => px <= fromPx);
    if (row < 0) return undefined;
    freePx[row] = fromPx + lengthPx + GAP_PX;
    return { text, row, align };
  });
}
