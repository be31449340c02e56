import {
  DAY_MS,
  formatBytes,
  formatMs,
  formatMsWithDigits,
  formatNumber,
  HOUR_MS,
  MINUTE_MS,
  NO_SAMPLE,
  SECOND_MS,
} from '../../sim/base/units.ts';
import type { Figure } from '../../sim/record/schema.ts';

type Unit = Figure['unit'];

export { formatBytes, formatMs, formatNumber, NO_SAMPLE };

/** Formats a fraction as a percentage: `41 %`. */
export function formatPercent(share: number, digits = 2): string {
  return Number.isFinite(share) ? `${formatNumber(share * 100, digits)} %` : NO_SAMPLE;
}

/** Formats two percentages: `83 to 99 %`. Undefined if they round to the same. */
export function formatPercentRange(percents: readonly number[] = []): string | undefined {
  const ends = [...new Set(percents.map((percent) => percent.toFixed(0)))];
  return ends.length > 1 ? `${ends.join(' to ')} %` : undefined;
}

/**
 * Formats a moment of a long run, which begins at midnight of day 1: `58h` is `day 3, 10:00`. In the first hour,
 * seconds count too.
 */
export function formatRunClock(atMs: number): string {
  const stepMs = atMs < HOUR_MS ? SECOND_MS : MINUTE_MS;
  const ms = stepMs * Math.round(atMs / stepMs);
  const time = new Date(ms % DAY_MS).toISOString().slice(11, ms % MINUTE_MS === 0 ? 16 : 19);
  return `day ${Math.floor(ms / DAY_MS) + 1}, ${time}`;
}

/** Formats a period of a long run, and names its day only once: `day 3, 10:00 to 16:00`. */
export function formatRunPeriod(startMs: number, endMs: number): string {
  const start = formatRunClock(startMs);
  const day = start.slice(0, start.lastIndexOf(' ') + 1);
  return `${start} to ${formatRunClock(endMs).replace(day, '')}`;
}

/** What a time counts from: the start of an ordinary trial, of a long run, or of a long run's measured window. */
export type Clock = 'trial' | 'run' | 'window';

/** Formats a moment so that its clock shows: `12 s`, `day 3, 10:00` or `12 s into the window`. */
export function formatTimeOn(clock: Clock, atMs: number): string {
  return clock === 'run' ? formatRunClock(atMs) : `${formatMs(atMs)}${clock === 'window' ? ' into the window' : ''}`;
}

export function formatPeriodOn(clock: Clock, startMs: number, endMs: number): string {
  return clock === 'run' ? formatRunPeriod(startMs, endMs) : `${formatMs(startMs)} to ${formatTimeOn(clock, endMs)}`;
}

/** A time with its preposition: `at 12 s` or `on day 3, 10:00`. */
export function formatWhen(clock: Clock, atMs: number): string {
  return `${clock === 'run' ? 'on' : 'at'} ${formatTimeOn(clock, atMs)}`;
}

/** Formats a figure's value with its unit. A lower bound gets a sign: `≥ 12 s`. */
export function formatValue(value: number | null, unit: Unit, atLeast = false, digits = 3): string {
  if (value === null || !Number.isFinite(value)) return NO_SAMPLE;
  return `${atLeast ? '≥\u202f' : ''}${formatPlain(value, unit, digits)}`;
}

/** The significant digits with which two different values do not print alike, as a near miss and its limit would. */
export function digitsToTellApart(one: number | null, other: number | null, unit: Unit): number {
  const differ = (digits: number) => formatValue(one, unit, false, digits) !== formatValue(other, unit, false, digits);
  return [3, 4, 5, 6, 7, 8].find(differ) ?? 3;
}

function formatPlain(value: number, unit: Unit, digits: number): string {
  switch (unit) {
    case 'ms':
      return formatMsWithDigits(value, digits);
    case 's':
      return formatMsWithDigits(value * 1000, digits);
    case 'bytes':
      return formatBytes(value, 1000, digits);
    case 'fraction':
      // Near 100 % the remainder matters: 99.97 % must not round to 100 %.
      return formatPercent(
        value,
        value > 0.9 && value < 1 ? Math.min(9, Math.max(digits, 1 - Math.floor(Math.log10(1 - value)))) : digits,
      );
    case 'per-second':
      return `${formatNumber(value, digits)}/s`;
    case 'ratio':
    case 'count':
      return formatNumber(value, digits);
  }
}

/** Formats an objective's limits: `at most 100 ms`. */
export function formatObjectiveLimits(max: number | null, min: number | null, unit: Unit): string {
  return [
    ...(max === null ? [] : [`at most ${formatValue(max, unit)}`]),
    ...(min === null ? [] : [`at least ${formatValue(min, unit)}`]),
  ].join(' and ');
}

/** A figure's label within a sentence: `Get, p99` becomes `get p99`; abbreviations keep their capitals. */
export function labelInSentence(label: string): string {
  const plain = shorten(label, 80)
    .replace(/, (longest.*|until .*)$/, ' ($1)')
    .replaceAll(', ', ' ');
  return /^[A-Z][^A-Z]/.test(plain) ? plain.charAt(0).toLowerCase() + plain.slice(1) : plain;
}

/** A figure as the subject of "is". The label of a count is a plural: `the number of lost requests`. */
export function labelAsSubject(label: string, unit: Unit): string {
  return `${unit === 'count' ? 'the number of ' : ''}${labelInSentence(label)}`;
}

/** A list as prose: `a`, `a and b`, `a, b and c`. */
export function formatList(items: readonly string[], word = 'and'): string {
  return items.length < 2 ? (items[0] ?? '') : `${items.slice(0, -1).join(', ')} ${word} ${items.at(-1)}`;
}

/** Formats a list as prose, and cuts a long list short: `a, b, c and 12 more`. */
export function formatShortList(items: readonly string[], most = 8): string {
  const named = Math.max(1, most - 3);
  return formatList(items.length <= most ? items : [...items.slice(0, named), `${items.length - named} more`]);
}

/** Names that plain text would take for a part of the sentence: "use none", "with one it is 5 ms". */
const ORDINARY_WORDS = new Set(
  [
    'none nothing no yes all any both each either neither some few many more less half same other it this that',
    'zero one two three four five six seven eight nine ten once twice',
    'today tomorrow yesterday now later never always before after on off in out up down with without',
  ].flatMap((words) => words.split(' ')),
);

export function nameNeedsQuotes(name: string): boolean {
  return ORDINARY_WORDS.has(name.toLowerCase());
}

/** A user's name within a sentence: shortened, and in quotes if it is an ordinary word. */
export function formatName(name: string): string {
  return nameNeedsQuotes(name) ? `"${name}"` : shorten(name);
}

/** Formats a list of users' names, shortening both long names and a long list. */
export function formatNames(names: readonly string[], most = 8): string {
  return formatShortList(names.map(formatName), most);
}

/** Names a quantile: `median` or `p99`. */
export function quantileName(quantile: number): string {
  return quantile === 0.5 ? 'median' : `p${formatNumber(quantile * 100)}`;
}

/** Shortens a text to `limit` characters by replacing its middle with an ellipsis. */
export function shorten(text: string, limit = 48): string {
  const characters = [...text];
  if (characters.length <= limit) return text;
  const tail = Math.floor((limit - 1) / 3);
  return `${characters.slice(0, limit - 1 - tail).join('')}…${characters.slice(-tail).join('')}`;
}

/** A count with its noun in the singular or plural: `1 seed`, `3 seeds`. */
export function countWithNoun(count: number, noun: string): string {
  return `${formatNumber(count, 12)} ${noun}${count === 1 ? '' : 's'}`;
}

/** Formats the whole of several things: `both seeds`, `all 5 seeds`. */
export function allWithNoun(count: number, noun: string): string {
  return count === 2 ? `both ${noun}s` : `all ${countWithNoun(count, noun)}`;
}

/** Formats a place as an ordinal: `1st`, `12th`, `23rd`. */
export function ordinal(place: number): string {
  const isTeen = Math.floor(place / 10) % 10 === 1;
  return `${place}${(!isTeen && ['th', 'st', 'nd', 'rd'][place % 10]) || 'th'}`;
}

/** Lists seeds: `seed 3`, or `seeds 1, 2 and 5`. */
export function formatSeeds(seeds: readonly number[]): string {
  const more = seeds.length > 8 ? [`${seeds.length - 8} more`] : [];
  return `seed${seeds.length === 1 ? '' : 's'} ${formatList([...seeds.slice(0, 8).map(String), ...more])}`;
}

/** Ties numbers to their units with no-break spaces, so that no line ends inside `6.4 s`. */
export function withNoBreakUnits(text: string): string {
  return text.replace(/(?<=\d) (?=(?:ms|s|min|h|[kMGTP]?i?B)\b|[%×])/g, '\u00a0');
}

export function capitalised(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Lower-cases the first letter. The sentence must begin with an ordinary word, not with a name. */
export function uncapitalised(sentence: string): string {
  return sentence.charAt(0).toLowerCase() + sentence.slice(1);
}

/** Formats a forecast's time span to two significant digits: `18 days`, `3.4 months`, `2.1 years`. */
export function formatDays(days: number): string {
  const rounded = (count: number, unit: string) => countWithNoun(Number(count.toPrecision(2)), unit);
  if (days < 1) return 'less than a day';
  if (days < 60) return rounded(days, 'day');
  return days < 730 ? rounded(days / 30.4375, 'month') : rounded(days / 365.25, 'year');
}

const LARGE_NUMBERS = [
  [1e12, ' trillion'],
  [1e9, ' billion'],
  [1e6, ' million'],
  [1, ''],
] as const;

/** Formats a probability: `12 %`, `1 in 33 000` or `1 in 4.2 million`. `rounding` rounds an interval's end outwards. */
export function formatChance(chance: number, rounding?: 'up' | 'down'): string {
  const rounded = (value: number, digits: number, direction: typeof rounding) => {
    const [mantissa, exponent] = value.toExponential(9).split('e');
    const round = direction === undefined ? Math.round : direction === 'up' ? Math.ceil : Math.floor;
    return Number(`${round(Number(`${mantissa}e${digits - 1}`))}e${Number(exponent) - digits + 1}`);
  };
  if (chance >= 0.1 || chance === 0) return formatPercent(rounded(chance, chance > 0.9 ? 3 : 2, rounding), 3);
  const odds = rounded(1 / chance, 2, rounding && (rounding === 'up' ? 'down' : 'up'));
  if (odds >= 1e15) return `1 in ${odds.toExponential(1).replace('+', '')}`;
  const [size, word] = LARGE_NUMBERS.find(([least]) => odds >= least) ?? [1, ''];
  return `1 in ${formatNumber(odds / size)}${word}`;
}

/** A size as a scenario would write it. */
export function formatSizeSetting(bytes: number): string {
  const [unit, size] = bytes >= 2 ** 40 ? (['TiB', 2 ** 40] as const) : (['GiB', 2 ** 30] as const);
  return `${Number((bytes / size).toPrecision(4))}${unit}`;
}
