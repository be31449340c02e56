import { InputError } from './input-error.ts';

/** The fast path: matches integers, and decimals whose point cannot be a thousands separator. */
const PLAIN = /^-?(?:\d+(?:\.(?:\d\d?|\d{4,}))?|(?:0|\d{4,})\.\d+)$/;
const NUMBER = /^([+-]?)([\d.,]*\d[.,]?)(e[+-]?\d+)?$/i;
/** Matches digits grouped by thousands separators that can never be a decimal mark, such as blanks. */
const GROUPS = /^([+-]?\d{1,3})((?:[ '’_]\d{3})+)(?=[.,]|$)/;
const THOUSANDS = /^\d{1,3}([.,])\d{3}(?:\1\d{3})*$/;
/** Matches numbers such as 1.234, whose mark may be either a decimal mark or a thousands separator. */
const AMBIGUOUS = /^[1-9]\d{0,2}[.,]\d{3}$/;

/**
 * Returns a parser for the numbers of a column: 1234.5, 1234,5, 1,234.5, 1.234,5, 1 234,5, 1'234.5, 1.2e3. It returns
 * NaN for other text.
 *
 * The sample cells decide whether 1.234 is a fraction or a thousand. If no sample shows it, a point counts as a decimal
 * mark, except in tables separated by semicolons or tabs, which are usual where decimals have a comma. In that case,
 * and for 1,234, the parser throws an InputError that says how to write the value.
 */
export function numbersLike(samples: Iterable<string>, separator = ','): (text: string) => number {
  const marks = new Set<string>();
  for (const sample of samples) {
    const [, , digits = '', exponent] = NUMBER.exec(normaliseNumber(sample)) ?? [];
    const mark = exponent === undefined && AMBIGUOUS.test(digits) ? undefined : decimalMark(digits);
    if (mark !== undefined) marks.add(mark);
  }
  const [shown] = marks.size === 1 ? marks : [];
  const usual = marks.size === 0 && separator !== ';' && separator !== '\t' ? '.' : undefined;
  return (text) => {
    if (PLAIN.test(text)) return Number(text);
    const [, sign = '', digits = '', exponent = ''] = NUMBER.exec(normaliseNumber(text)) ?? [];
    let mark = decimalMark(digits);
    if (exponent === '' && AMBIGUOUS.test(digits)) {
      mark = shown ?? (mark === usual ? mark : undefined);
      if (mark === undefined) throw ambiguousNumberError(text, digits);
    }
    const [whole = '', fraction = ''] = mark === undefined ? [digits] : digits.split(mark);
    if (digits === '' || (/[.,]/.test(whole) && !THOUSANDS.test(whole))) return Number.NaN;
    return Number(`${sign}${whole.replace(/[.,]/g, '')}.${fraction}${exponent}`);
  };
}

/** Normalizes full-width digits, no-break spaces, the typographic minus and blanks between thousands. */
function normaliseNumber(text: string): string {
  const plain = text.normalize('NFKC').replace('−', '-').trim();
  return plain.replace(GROUPS, (_all, first: string, rest: string) => first + rest.replace(/\D/g, ''));
}

/**
 * Finds a number's decimal mark: the last mark, if it occurs only once. 1.234.567 implies that the decimal mark is a
 * comma.
 */
function decimalMark(digits: string): string | undefined {
  const last = Math.max(digits.lastIndexOf('.'), digits.lastIndexOf(','));
  const mark = digits[last];
  if (mark === undefined || digits.indexOf(mark) === last) return mark;
  if (!THOUSANDS.test(digits)) return undefined;
  return mark === '.' ? ',' : '.';
}

function ambiguousNumberError(text: string, digits: string): InputError {
  const point = digits.replace(',', '.');
  const whole = digits.replace(/[.,]/, '');
  return new InputError(`found '${text}', which can be ${point} or ${whole}; write ${digits}0 or ${whole}`);
}
