import { InputError } from './input-error.ts';

/** Fast path: an integer, or a point that cannot be a thousands separator. */
const PLAIN = /^-?(?:\d+(?:\.(?:\d\d?|\d{4,}))?|(?:0|\d{4,})\.\d+)$/;
const NUMBER = /^([+-]?)([\d.,]*\d[.,]?)(e[+-]?\d+)?$/i;
/** Separators of thousands that can't be a decimal mark. */
const GROUPS = /^([+-]?\d{1,3})((?:[ '’_]\d{3})+)(?=[.,]|$)/;
const THOUSANDS = /^\d{1,3}([.,])\d{3}(?:\1\d{3})*$/;
/** One mark, up to three digits before it and three behind: 1.234 is a fraction or a thousand. */
const AMBIGUOUS = /^[1-9]\d{0,2}[.,]\d{3}$/;

/**
 * A reader for the numbers of a column: 1234.5, 1234,5, 1,234.5, 1.234,5, 1 234,5, 1'234.5, 1.2e3. It gives NaN for
 * what is no number.
 *
 * Whether 1.234 is a fraction or a thousand is decided by other cells of its column. Where none shows it, the point is
 * a decimal mark, unless semicolons or tabs separate the table, as they do where decimals have a comma: then, and for
 * 1,234, the reader throws an InputError that names the value and the fix.
 *
 * @param samples cells of the column
 */
export function numbersLike(samples: Iterable<string>, separator = ','): (text: string) => number {
  const marks = new Set<string>();
  for (const sample of samples) {
    const [, , digits = '', exponent] = NUMBER.exec(tidy(sample)) ?? [];
    const mark = exponent === undefined && AMBIGUOUS.test(digits) ? undefined : decimalMark(digits);
    if (mark !== undefined) marks.add(mark);
  }
  const [shown] = marks.size === 1 ? marks : [];
  const usual = marks.size === 0 && separator !== ';' && separator !== '\t' ? '.' : undefined;
  return (text) => {
    if (PLAIN.test(text)) return Number(text);
    const [, sign = '', digits = '', exponent = ''] = NUMBER.exec(tidy(text)) ?? [];
    let mark = decimalMark(digits);
    if (exponent === '' && AMBIGUOUS.test(digits)) {
      mark = shown ?? (mark === usual ? mark : undefined);
      if (mark === undefined) throw ambiguous(text, digits);
    }
    const [whole = '', fraction = ''] = mark === undefined ? [digits] : digits.split(mark);
    if (digits === '' || (/[.,]/.test(whole) && !THOUSANDS.test(whole))) return Number.NaN;
    return Number(`${sign}${whole.replace(/[.,]/g, '')}.${fraction}${exponent}`);
  };
}

/** Normalizes full-width digits, no-break spaces, the typographic minus and blanks between thousands. */
function tidy(text: string): string {
  const plain = text.normalize('NFKC').replace('−', '-').trim();
  return plain.replace(GROUPS, (_all, first: string, rest: string) => first + rest.replace(/\D/g, ''));
}

/** The decimal mark is the last mark, if it occurs only once. For 1.234.567 it must be the comma. */
function decimalMark(digits: string): string | undefined {
  const last = Math.max(digits.lastIndexOf('.'), digits.lastIndexOf(','));
  const mark = digits[last];
  if (mark === undefined || digits.indexOf(mark) === last) return mark;
  if (!THOUSANDS.test(digits)) return undefined;
  return mark === '.' ? ',' : '.';
}

function ambiguous(text: string, digits: string): InputError {
  const point = digits.replace(',', '.');
  const whole = digits.replace(/[.,]/, '');
  return new InputError(`found '${text}', which can be ${point} or ${whole}; write ${digits}0 or ${whole}`);
}
