import wrapAnsi from 'wrap-ansi';

const NO_WRAP = '\x1b[?7l';
const WRAP = '\x1b[?7h';
const CLEAR_LINE_END = '\x1b[K';
const CLEAR_BELOW = '\x1b[J';
const BAR_WIDTH = 12;

/** Whether stderr is a terminal that can redraw lines. */
export function canRedraw(): boolean {
  return process.stderr.isTTY === true && process.env['TERM'] !== 'dumb';
}

/**
 * Redraws the progress lines on the terminal. The cursor stays at their start, so that any other output overwrites
 * them, and a killed process leaves no terminal mode changed.
 */
export function redrawProgress(lines: readonly string[]): void {
  const shown = lines.slice(0, maxProgressLines());
  const up = shown.length > 1 ? `\x1b[${shown.length - 1}A` : '';
  const text = shown.map((line) => `${CLEAR_LINE_END}${cutToWidth(line)}`).join('\n');
  process.stderr.write(`\r${NO_WRAP}${text}${CLEAR_BELOW}${WRAP}${up}\r`);
}

/** Cuts a long line between words. The terminal would cut it anywhere, and show 128 as 18. */
function cutToWidth(line: string): string {
  const rowsAt = (width: number) => wrapAnsi(line, width, { hard: true, trim: false }).split('\n');
  return rowsAt(progressWidth()).length === 1 ? line : `${rowsAt(progressWidth() - 1)[0]}…`;
}

export function progressBar(share: number): string {
  return '█'.repeat(Math.round(BAR_WIDTH * share)).padEnd(BAR_WIDTH, '░');
}

/** Clears the progress lines and restores line wrapping, since Ctrl-C may have cut off the last redraw. */
export function clearProgress(): void {
  process.stderr.write(`\r${CLEAR_BELOW}${WRAP}`);
}

/** The columns that a progress line may fill. The last one stays empty, since clearing the screen below erases it. */
export function progressWidth(): number {
  return Math.max(BAR_WIDTH, (process.stderr.columns || Infinity) - 1);
}

/** The maximum height of the progress display, since lines that have scrolled off the screen cannot be redrawn. */
export function maxProgressLines(): number {
  return Math.max(1, (process.stderr.rows || 24) - 1);
}
