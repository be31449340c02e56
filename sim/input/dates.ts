import { DAY_MS } from '../units.ts';
import { daysSinceEpoch, dayOf as isoDay } from './calendar.ts';
import { InputError } from './input-error.ts';

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];

/** The forms of a date. In dotted dates the day always comes first. */
const FORMS: readonly RegExp[] = [
  /^(?<year>\d{4})[-/.](?<month>\d{1,2})[-/.](?<day>\d{1,2})$/,
  /^(?<year>\d{4})(?<month>\d{2})(?<day>\d{2})$/,
  /^(?<day>\d{1,2})\.(?<month>\d{1,2})\.(?<year>\d{4})$/,
  /^(?<day>\d{1,2})[-/. ]+(?<month>[a-z]{3,9})\.?[-/, ]+(?<year>\d{4})$/i,
  /^(?<month>[a-z]{3,9})\.? +(?<day>\d{1,2}),? +(?<year>\d{4})$/i,
];
/** 01/02/2024 in Europe, and in America. */
const SLASHED: readonly RegExp[] = [
  /^(?<day>\d{1,2})[-/](?<month>\d{1,2})[-/](?<year>\d{4})$/,
  /^(?<month>\d{1,2})[-/](?<day>\d{1,2})[-/](?<year>\d{4})$/,
];

const CLOCK =
  /(?:T|[\s:,]+)(\d{1,2}):(\d{2})(?::(\d{2}(?:[.,]\d+)?))?(?:\s*([ap])\.?m\.?)?\s*(?:Z|UTC|GMT|([+-])(\d{2}):?(\d{2})?)?$/i;

/**
 * A reader for dates, which gives ms since 1970. Whether 01/02/2024 is in January or February is decided by the
 * samples.
 *
 * @throws InputError that says what was found, and what is accepted or how to write it
 */
export function datesLike(samples: readonly string[]): (text: string) => number {
  const slashed = samples.map((text) => split(text)[0]).filter((date) => SLASHED.some((form) => form.test(date)));
  const orders = SLASHED.filter((form) => slashed.every((date) => dayIn(form, date) !== undefined));
  // Most lines of a log share the day of the line before.
  let last = { date: '', day: 0 };
  return (text) => {
    const [date, clockMs] = split(text);
    if (date !== last.date || date === '') last = { date, day: dayOf(date, orders) };
    if (Number.isNaN(last.day + clockMs))
      throw new InputError(`found '${text}'; accepted: a time such as 2024-05-13T08:15:00Z, or seconds since 1970`);
    return last.day * DAY_MS + clockMs;
  };
}

/** The date of a text, and ms from its midnight in UTC, NaN if there is no such time of the day. */
function split(text: string): [date: string, clockMs: number] {
  const plain = /^\d{4}-/.test(text) ? text : tidy(text);
  const clock = CLOCK.exec(plain);
  if (clock === null) return [plain.trim(), 0];
  const [, hour = '', minute, second = '0', half, sign, zoneHours = '0', zoneMinutes = '0'] = clock;
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0);
  const seconds = Number(second.replace(',', '.'));
  const offset = (Number(zoneHours) * 60 + Number(zoneMinutes)) * (sign === '-' ? -1 : 1);
  const exists = hours < 24 && Number(minute) < 60 && seconds < 61;
  const clockMs = exists ? (hours * 60 + Number(minute) - offset) * 60_000 + seconds * 1_000 : Number.NaN;
  return [plain.slice(0, clock.index), clockMs];
}

/** Without brackets and weekday, the year beside the month, and colons within the time of the day. */
function tidy(text: string): string {
  return text
    .replace(/^[\s[]+|[\s\]]+$/g, '')
    .replace(/^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*\.?,? +/i, '')
    .replace(/^([a-z]{3} +\d+) (.*:.*) (\d{4})$/i, '$1 $3 $2')
    .replace(/^(\d{8})T?(\d{2})(\d{2})(\d{2})/, '$1 $2:$3:$4');
}

/**
 * Days from 1970 to this date, NaN if it is none. @throws InputError if it can be two, and no other cell shows which
 */
function dayOf(date: string, orders: readonly RegExp[]): number {
  const [day = Number.NaN, other = day] = [...FORMS, ...orders].flatMap((form) => dayIn(form, date) ?? []);
  if (Object.is(day, other)) return day;
  const [a, b] = [day, other].map((each) => isoDay(each * DAY_MS));
  throw new InputError(`found '${date}', which can be ${a} or ${b}; write it like that`);
}

function dayIn(form: RegExp, date: string): number | undefined {
  const { year = '', month = '', day = '' } = form.exec(date)?.groups ?? {};
  const number = /^\d/.test(month) ? Number(month) : MONTHS.indexOf(month.slice(0, 3).toLowerCase()) + 1;
  const found = daysSinceEpoch(Number(year), number, Number(day));
  // 31 April would be 1 May.
  const exists =
    number >= 1 && number <= 12 && day !== '' && isoDay(found * DAY_MS).endsWith(`-${day.padStart(2, '0')}`);
  return exists ? found : undefined;
}
