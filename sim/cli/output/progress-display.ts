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
  const text = shown.map((line) => `${CLEAR_LINE_END}${line}`).join('\n');
  process.stderr.write(`\r${NO_WRAP}${text}${CLEAR_BELOW}${WRAP}${up}\r`);
}

export function progressBar(share: number): string {
  return '█'.repeat(Math.round(BAR_WIDTH * share)).padEnd(BAR_WIDTH, '░');
}

/** Clears the progress lines and restores line wrapping, since Ctrl-C may have cut off the last redraw. */
export function clearProgress(): void {
  process.stderr.write(`\r${CLEAR_BELOW}${WRAP}`);
}

/** The maximum height of the progress display, since lines that have scrolled off the screen cannot be redrawn. */
export function maxProgressLines(): number {
  return Math.max(1, (process.stderr.rows || 24) - 1);
}
