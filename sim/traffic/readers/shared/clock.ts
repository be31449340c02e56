import { DAY_MS } from '../../../base/units.ts';
import { daysSinceEpoch } from '../../../input/calendar.ts';

const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec';

/**
 * Parses times within the lines of logs, without a substring for each: a log has millions. Returns ms since 1970, and
 * NaN for anything else. A time without a zone is in UTC.
 */
export class LogClock {
  /** The date of the previous line is cached, since most lines share it. */
  #date = '-';
  #dateMs = 0;

  /** Parses `14/Mar/2026:09:26:53.123 +0100`, as web servers write it. */
  common(text: string, from: number, to: number): number {
    if (!text.startsWith(this.#date, from)) {
      const month = MONTHS.indexOf(text.slice(from + 3, from + 6)) / 3 + 1;
      const year = twoDigits(text, from + 7) * 100 + twoDigits(text, from + 9);
      const isDate = text[from + 2] === '/' && text[from + 6] === '/' && text[from + 11] === ':';
      if (!isDate || !this.#cacheDate(text.slice(from, from + 12), year, month, twoDigits(text, from)))
        return Number.NaN;
    }
    return this.#dateMs + timeOfDay(text, from + 12, to);
  }

  /** Parses `2026-03-14T09:26:53.123+01:00`, also with a blank for the T. */
  iso(text: string, from: number, to: number): number {
    return this.day(text, from) + timeOfDay(text, from + 11, to);
  }

  /** Parses a date such as `2026-03-14`. */
  day(text: string, from: number): number {
    if (!text.startsWith(this.#date, from)) {
      const year = twoDigits(text, from) * 100 + twoDigits(text, from + 2);
      const month = twoDigits(text, from + 5);
      const day = twoDigits(text, from + 8);
      const isDate = text[from + 4] === '-' && text[from + 7] === '-';
      if (!isDate || !this.#cacheDate(text.slice(from, from + 10), year, month, day)) return Number.NaN;
    }
    return this.#dateMs;
  }

  /** Caches a date. Returns false if it is no valid date. */
  #cacheDate(text: string, year: number, month: number, day: number): boolean {
    if (!(Number.isInteger(month) && month >= 1 && month <= 12 && day >= 1 && day <= 31 && year >= 1)) return false;
    this.#date = text;
    this.#dateMs = daysSinceEpoch(year, month, day) * DAY_MS;
    return true;
  }
}

/**
 * Parses a time such as `09:26:53.123 +0100` to ms since midnight UTC. The zone's offset can make the result negative.
 */
export function timeOfDay(text: string, from: number, to: number): number {
  const hour = twoDigits(text, from);
  const minute = twoDigits(text, from + 3);
  const second = twoDigits(text, from + 6);
  if (!(hour <= 23 && minute <= 59 && second <= 60) || from + 8 > to) return Number.NaN;
  let at = from + 8;
  let ms = ((hour * 60 + minute) * 60 + second) * 1000;
  if (at < to && (text[at] === '.' || text[at] === ',')) {
    let digitMs = 100;
    for (at++; at < to; at++, digitMs /= 10) {
      const digit = text.charCodeAt(at) - 48;
      if (!(digit >= 0 && digit <= 9)) break;
      ms += digit * digitMs;
    }
  }
  return at === to ? ms : ms - zoneMs(text, at, to);
}

/** Parses a zone's offset: `Z`, `+0100`, ` +0100` or `+01:00`. */
function zoneMs(text: string, from: number, to: number): number {
  const at = text[from] === ' ' ? from + 1 : from;
  const sign = text[at];
  if (sign === 'Z' && at + 1 === to) return 0;
  const minutes = twoDigits(text, at + 1) * 60 + twoDigits(text, text[at + 3] === ':' ? at + 4 : at + 3);
  return sign === '+' ? minutes * 60_000 : sign === '-' ? -minutes * 60_000 : Number.NaN;
}

function twoDigits(text: string, at: number): number {
  const tens = text.charCodeAt(at) - 48;
  const ones = text.charCodeAt(at + 1) - 48;
  return tens >= 0 && tens <= 9 && ones >= 0 && ones <= 9 ? tens * 10 + ones : Number.NaN;
}

/** The resolution of the times, over which requests with equal times are spread. */
export function gridOf(ms: readonly number[], texts: readonly string[]): number {
  if (ms.some((time) => time % 1000 !== 0)) return 0;
  // A spreadsheet cuts the seconds off: 13.05.2024 08:15.
  return texts.length > 0 && texts.every((text) => /^[^:]*\d:\d\d(?: ?[ap]m)?$/i.test(text)) ? 60_000 : 1000;
}
