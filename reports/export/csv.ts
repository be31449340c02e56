import { csvFormatRows } from 'd3-dsv';

/** The characters that start a formula in a spreadsheet, or that a spreadsheet skips before a formula. */
const FORMULA_STARTS = '=+-@\t\r\n\0＝＋－＠';

/**
 * Formats rows as CSV. Text that a spreadsheet would run as a formula, such as a user's key, gets a leading apostrophe.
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
