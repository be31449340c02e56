import { stripVTControlCharacters, styleText } from 'node:util';
import Table from 'cli-table3';
import wrapAnsi from 'wrap-ansi';
import { withNoBreakUnits } from '../answer/format.ts';
import { type Line, replaceCommands } from '../answer/lines.ts';

type Rows = readonly (readonly (string | number)[])[];

/** A table without colours, with a rule between its rows. */
export function ruledTable(head: readonly string[], rows: Rows, options: Table.TableConstructorOptions = {}): string {
  const table = new Table({
    head: [...head],
    wordWrap: true,
    ...options,
    style: { head: [], border: [], ...options.style },
  });
  table.push(...rows.map((row) => [...row]));
  return table.toString();
}

export function compactTable(head: readonly string[], rows: Rows): string {
  return ruledTable(head, rows, { style: { compact: true } });
}

/** The terminal width that output must fit. */
export const MAX_COLUMNS = 100;

/**
 * Wraps text between words, but never between a number and its unit. Continuation lines are indented by the width of
 * `prefix`.
 *
 * @param hard - Whether to break a word that is longer than a line.
 */
export function wrapText(text: string, width = MAX_COLUMNS, prefix = '', hard = true): string {
  const lines = wrapAnsi(withNoBreakUnits(text), width - widthOf(prefix), { hard });
  return prefix + lines.replaceAll('\u00a0', ' ').replaceAll('\n', `\n${' '.repeat(widthOf(prefix))}`);
}

/** Formats a note. Long lines wrap, but never within these commands or options, which are to be copied. */
export function bullet(text: string, commands: readonly string[] = [], mark = '-'): string {
  const unbroken = replaceCommands(text, commands, SPAN_STYLES.command);
  return wrapText(unbroken, MAX_COLUMNS, `${mark} `, unbroken === text);
}

const SPAN_STYLES = {
  words: String,
  variant: (text: string) => styleText('bold', text),
  command: (text: string) => text.replaceAll(' ', '\u00a0'),
};

/** Formats one labelled line of an answer for the terminal. Long lines wrap, but never within a command. */
export function labelledLine({ label, spans }: Line): string {
  const words = spans.map(({ text, kind }) => SPAN_STYLES[kind](text)).join('');
  const hasCommand = spans.some(({ kind }) => kind === 'command');
  return wrapText(
    words,
    MAX_COLUMNS,
    `  ${styleText(label === 'alarm' ? 'red' : 'dim', label.padEnd(6))}  `,
    !hasCommand,
  );
}

type Cells = readonly (readonly string[])[];

/** The heading of a column of sentences, which wrap before any other cell does. */
export const REMARK_TITLE = 'Remark';
const MIN_REMARK_WIDTH = 24;

/** Whether the table fits the terminal's width without wrapping any cell of its body but the remarks. */
export function fitsScreen(head: readonly string[], rows: Cells): boolean {
  return spareColumns(neededWidths(head, rows)) >= 0;
}

/**
 * A table that is at most {@link MAX_COLUMNS} wide. To fit, it wraps its headings first, and then its widest cells. It
 * breaks a word only if no cell can wrap any further.
 */
export function fittedTable(head: readonly string[], rows: Cells): string {
  const columns = neededWidths(head, rows).map((width, i) => {
    const texts = [head, ...rows].map((row) => row[i] ?? '');
    const words = texts.flatMap((text) => withNoBreakUnits(text).split(' '));
    return { width, wanted: Math.max(...texts.map(widthOf)), longestWord: Math.max(...words.map(widthOf)) };
  });
  for (let spare = spareColumns(columns.map(({ width }) => width)); spare !== 0; spare -= Math.sign(spare)) {
    const byWidth = columns.toSorted((a, b) => b.width - a.width);
    const widest = byWidth.find(({ width, longestWord }) => width > longestWord) ?? byWidth[0];
    const [tightest] = columns.toSorted((a, b) => b.wanted / b.width - a.wanted / a.width);
    if (spare < 0 && widest && widest.width > 1) widest.width--;
    if (spare > 0 && tightest) tightest.width++;
  }
  const wrapRow = (cells: readonly string[]) => cells.map((text, i) => wrapText(text, columns[i]?.width));
  return compactTable(wrapRow(head), rows.map(wrapRow));
}

function neededWidths(head: readonly string[], rows: Cells): number[] {
  return head.map((title, i) => {
    const width = Math.max(1, ...[...title.split(' '), ...rows.map((row) => row[i] ?? '')].map(widthOf));
    return title === REMARK_TITLE ? Math.min(width, MIN_REMARK_WIDTH) : width;
  });
}

/** The terminal columns that a table leaves unused. Each table column needs a border and two spaces beside its text. */
function spareColumns(widths: readonly number[]): number {
  return widths.reduce((spare, width) => spare - width - 3, MAX_COLUMNS - 1);
}

function widthOf(text: string): number {
  return stripVTControlCharacters(text).length;
}
