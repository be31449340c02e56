import { csvFormatRows } from 'd3-dsv';

/** What a spreadsheet takes for the beginning of a formula, or skips before one. */
const FORMULA_STARTS = '=+-@\t\r\n\0＝＋－＠';

/**
 * Rows as CSV. Users' text, such as a key, stays text: what a spreadsheet would run as a formula gets an apostrophe in
 * front.
 *
 * @see https://owasp.org/www-community/attacks/CSV_Injection
 */
export function csvOf(rows: readonly (readonly (string | number | null)[])[]): string {
  return csvFormatRows(rows.map((cells) => cells.map((cell) => escapeFormula(cell ?? ''))));
}

function escapeFormula(cell: string | number): string {
  const text = String(cell);
  const isFormula = text !== '' && FORMULA_STARTS.includes(text.charAt(0)) && Number.isNaN(Number(text));
  return isFormula ? `'${text}` : text;
}
