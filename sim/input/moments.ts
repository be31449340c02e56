import { datesLike } from './dates.ts';
import { InputError } from './input-error.ts';
import { numbersLike } from './numbers.ts';
import { isUsual } from './usual.ts';

export type TimeUnit = 's' | 'ms' | 'µs' | 'ns';

/** A parser for the times of one column. */
export interface Times {
  /** Whether the times are calendar times. False if they count from an unknown start, such as 0, 1.5, 3. */
  readonly dated: boolean;
  /** The unit that was assumed, for numbers that do not count from 1970. */
  readonly assumed: TimeUnit | undefined;
  /** Parses a time to ms. @throws InputError if the text is invalid or ambiguous */
  ms(text: string): number;
}

export interface TimeOptions {
  /** The unit to assume for numbers that don't count from 1970. */
  readonly fromStart: TimeUnit;
  /** The unit of all numbers, if the user named it. */
  readonly unit?: TimeUnit | undefined;
  /** Separator of the table's cells. */
  readonly separator?: string;
}

const TO_MS: Readonly<Record<TimeUnit, (value: number) => number>> = {
  // Rounds to µs, because 1.001 × 1000 is not exactly 1001.
  s: (value) => Math.round(value * 1e6) / 1e3,
  ms: (value) => value,
  µs: (value) => value / 1e3,
  ns: (value) => value / 1e6,
};

const COUNT = /^\d+(?:[.,]\d+)?(?:e[+-]?\d+)?$/i;
/** Matches dates without separators, such as 20240513 and 20240513081500. */
const COMPACT = /^(?:19|20)\d\d(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])(?:(?:[01]\d|2[0-3])[0-5]\d[0-5]\d)?$/;

/**
 * Returns a parser for the times of a column, chosen by sample cells. It reads s, ms, µs or ns since 1970 (told apart
 * by their number of digits), numbers from an unknown start, ISO 8601 (UTC unless it has an offset), and the dates of
 * logs, mails and spreadsheets. It refuses 01/02/2024 unless another sample shows the order of day and month.
 */
export function timesLike(samples: readonly string[], { fromStart, unit, separator }: TimeOptions): Times {
  const numbers = samples.filter((text) => COUNT.test(text));
  const isCount = numbers.every((text) => COMPACT.test(text))
    ? isNumberButNoCompactDate
    : (text: string) => COUNT.test(text);
  const counts = numbers.filter(isCount);
  const numberOf = numbersLike(counts, separator);
  const sinceEpoch = unit === undefined ? epochConverterFor(counts) : undefined;
  const toMs = sinceEpoch ?? TO_MS[unit ?? fromStart];
  const dateMs = datesLike(samples.filter((text) => !isCount(text)));
  return {
    dated: sinceEpoch !== undefined || counts.length === 0,
    assumed: unit === undefined && sinceEpoch === undefined && counts.length > 0 ? fromStart : undefined,
    ms(text) {
      if (!isCount(text)) return dateMs(text);
      const ms = toMs(numberOf(text));
      if (sinceEpoch === undefined || isPlausibleEpochMs(ms)) return ms;
      throw new InputError(`found '${text}'; accepted: a time since 1970, in the unit of the other lines`);
    },
  };
}

function isNumberButNoCompactDate(text: string): boolean {
  return COUNT.test(text) && !COMPACT.test(text);
}

/** Finds the function that converts these numbers to ms since 1970. Undefined if they count from another start. */
function epochConverterFor(counts: readonly string[]): ((value: number) => number) | undefined {
  if (counts.length === 0) return undefined;
  const values = counts.map((text) => Number(text.replace(',', '.')));
  const isDated = (toMs: (value: number) => number) => isUsual(values, (value) => isPlausibleEpochMs(toMs(value)));
  const toMs = Object.values(TO_MS).find(isDated);
  if (toMs !== undefined && counts.every((text) => SHORTENED.test(text)))
    throw new InputError(
      `found '${counts[0]}', of which a spreadsheet has cut digits; format the column as a number without decimals and save it again`,
    );
  // A spreadsheet writes times as fractions of a day. They are recognised by being whole seconds.
  const isSheet =
    counts.some((text) => /[.,]\d{5}/.test(text)) &&
    values.every((value) => Math.abs(value * 86_400 - Math.round(value * 86_400)) < 1e-3);
  return toMs ?? (isSheet && isDated(spreadsheetDaysToMs) ? spreadsheetDaysToMs : undefined);
}

/** From 2001-09-09 to 2100, seconds since 1970 have ten digits, so the size of a timestamp shows its unit. */
const PLAUSIBLE_EPOCH_MS = { from: 1e12, to: 4_102_444_800_000 };
/** Matches a long number that a spreadsheet has shortened to scientific notation, such as 1.71559E+12. */
const SHORTENED = /^\d(?:[.,]\d{1,5})?e\+?\d+$/i;

function isPlausibleEpochMs(ms: number): boolean {
  return ms >= PLAUSIBLE_EPOCH_MS.from && ms < PLAUSIBLE_EPOCH_MS.to;
}

/** Spreadsheets count days from 1899-12-30. */
function spreadsheetDaysToMs(days: number): number {
  return Math.round((days - 25_569) * 86_400) * 1_000;
}
