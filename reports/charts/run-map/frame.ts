/** The gap between the time axis and what stands to its right. */
export const SIDE_GAP_PX = 10;

/** The zoomed time, and the pixels between which the run map draws it. */
export interface Frame {
  readonly from: number;
  readonly to: number;
  readonly left: number;
  readonly right: number;
  readonly widthPx: number;
  readonly isNarrow: boolean;
}

/** The position of a time, or else of the nearer end of the axis. */
export function xOf({ from, to, left, right }: Frame, at: number): number {
  return left + (right - left) * Math.max(0, Math.min(1, (at - from) / (to - from)));
}

export function isInFrame(frame: Frame, { from, to }: { readonly from: number; readonly to: number }): boolean {
  return from < frame.to && to > frame.from;
}
