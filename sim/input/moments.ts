import { datesLike } from './dates.ts';
import { InputError } from './input-error.ts';
import { numbersLike } from './numbers.ts';
import { isUsual } from './usual.ts';

export type TimeUnit = 's' | 'ms' | 'µs' | 'ns';

/** How the times of a column are read. */
export interface Times {
  /** False if they count from an unknown start, as 0, 1.5, 3 do. */
  readonly dated: boolean;
  /** The unit that was assumed, for numbers that do not count from 1970. */
  readonly assumed: TimeUnit | undefined;
  /** A time in ms. @throws InputError that says what was found, and what is accepted or how to write it */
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
/** 20240513 and 20240513081500. */
const COMPACT = /^(?:19|20)\d\d(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])(?:(?:[01]\d|2[0-3])[0-5]\d[0-5]\d)?$/;

/**
 * A reader for the times of a column: s, ms, µs or ns since 1970, distinguished by their number of digits; numbers from
 * an unknown start; ISO 8601 with T or a blank, in UTC where it names no offset; the dates of logs, mails and
 * spreadsheets. Whether 01/02/2024 is in January or February is decided by other cells of the column; if none shows it,
 * the reader refuses it.
 *
 * @param samples cells of the column
 */
export function timesLike(samples: readonly string[], { fromStart, unit, separator }: TimeOptions): Times {
  const numbers = samples.filter((text) => COUNT.test(text));
  const isCount = numbers.every((text) => COMPACT.test(text)) ? isLongCount : (text: string) => COUNT.test(text);
  const counts = numbers.filter(isCount);
  const numberOf = numbersLike(counts, separator);
  const sinceEpoch = unit === undefined ? epochOf(counts) : undefined;
  const toMs = sinceEpoch ?? TO_MS[unit ?? fromStart];
  const dateMs = datesLike(samples.filter((text) => !isCount(text)));
  return {
    dated: sinceEpoch !== undefined || counts.length === 0,
    assumed: unit === undefined && sinceEpoch === undefined && counts.length > 0 ? fromStart : undefined,
    ms(text) {
      if (!isCount(text)) return dateMs(text);
      const ms = toMs(numberOf(text));
      if (sinceEpoch === undefined || isOfCentury(ms)) return ms;
      throw new InputError(`found '${text}'; accepted: a time since 1970, in the unit of the other lines`);
    },
  };
}

function isLongCount(text: string): boolean {
  return COUNT.test(text) && !COMPACT.test(text);
}

/** Converts these numbers to ms since 1970; undefined if they count from another start. */
function epochOf(counts: readonly string[]): ((value: number) => number) | undefined {
  if (counts.length === 0) return undefined;
  const values = counts.map((text) => Number(text.replace(',', '.')));
  const isDated = (toMs: (value: number) => number) => isUsual(values, (value) => isOfCentury(toMs(value)));
  const toMs = Object.values(TO_MS).find(isDated);
  if (toMs !== undefined && counts.every((text) => SHORTENED.test(text)))
    throw new InputError(
      `found '${counts[0]}', of which a spreadsheet has cut digits; format the column as a number without decimals and save it again`,
    );
  // A spreadsheet's times are whole seconds, though it writes them as parts of a day.
  const isSheet =
    counts.some((text) => /[.,]\d{5}/.test(text)) &&
    values.every((value) => Math.abs(value * 86_400 - Math.round(value * 86_400)) < 1e-3);
  return toMs ?? (isSheet && isDated(sheetMs) ? sheetMs : undefined);
}

/** 2001-09-09 to 2100: within it, a number of s has ten digits, and no other unit fits. */
const CENTURY = { from: 1e12, to: 4_102_444_800_000 };
/** A long number, as a spreadsheet shows it in a narrow column. */
const SHORTENED = /^\d(?:[.,]\d{1,5})?e\+?\d+$/i;

function isOfCentury(ms: number): boolean {
  return ms >= CENTURY.from && ms < CENTURY.to;
}

/** Spreadsheets count days from 1899-12-30. */
function sheetMs(days: number): number {
  return Math.round((days - 25_569) * 86_400) * 1_000;
}
