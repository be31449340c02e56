/** A quote that stays open for more lines than this is taken as a stray character. */
const MAX_LINES = 100;

/**
 * Joins the lines of a table into rows, because a quoted cell may contain line breaks. A line with an unclosed quote
 * stays a row of its own, so that it is rejected without swallowing the lines after it.
 */
export class QuotedRows {
  readonly #isWhole: RegExp;
  readonly #isOpen: RegExp;
  #waiting: readonly string[] = [];

  constructor(separator: string) {
    const mark = `\\u{${separator.codePointAt(0)?.toString(16)}}`;
    const opened = ' *"[^"]*(?:""[^"]*)*';
    const cell = `(?:${opened}" *|(?! *")[^${mark}\\n]*)`;
    this.#isWhole = new RegExp(`^(?:${cell}${mark})*${cell}$`, 'u');
    // Tables that are aligned by blanks have no quoting.
    this.#isOpen = separator.startsWith(' ') ? /(?!)/ : new RegExp(`^(?:${cell}${mark})*${opened}$`, 'u');
  }

  /** Takes further lines, and returns the rows that are now complete. */
  take(more: readonly string[], isLast: boolean): string[] {
    const lines = [...this.#waiting, ...more];
    const rows: string[] = [];
    let first = 0;
    while (first < lines.length) {
      let row = lines[first] ?? '';
      let end = first + 1;
      while (row.includes('"') && this.#isOpen.test(row) && end - first < MAX_LINES && end <= lines.length)
        row += `\n${lines[end++] ?? ''}`;
      if (end > lines.length && !isLast) break;
      if (end > first + 1 && !this.#isWhole.test(row)) {
        row = lines[first] ?? '';
        end = first + 1;
      }
      rows.push(row);
      first = end;
    }
    this.#waiting = lines.slice(first);
    return rows;
  }
}

export function rowsOf(lines: readonly string[], separator: string): string[] {
  return new QuotedRows(separator).take(lines, true);
}

export function lineCount(row: string): number {
  return row.includes('\n') ? row.split('\n').length : 1;
}
