import { propertiesOf } from '../../base/collections.ts';

/** Makes dates and their texts independent of the machine's time zone and language. */

type Method = (this: Date, ...args: never[]) => unknown;

/** A method of a built-in object, and what takes its place. */
type Replacement = readonly [holder: object, name: string, replacement: Method];

const PARTS = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];

const { parse } = Date;

/** Matches a text that names its zone, by letters or by an offset after the time. */
const ZONE = /(?<![a-z])(Z|UTC?|GMT|[ECMP][SD]T)(?![a-z])|:\d\d(\.\d+)?\s*([ap]m\s*)?[+-]\d/i;

/** The methods of `Date` that read the machine's zone, each as it behaves in UTC. */
export function utcMethods(): readonly Replacement[] {
  const { prototype } = Date;
  const utcMethod = (verb: string, part: string): Replacement => [
    prototype,
    verb + part,
    Reflect.get(prototype, `${verb}UTC${part}`),
  ];
  const localized = (name: string): Replacement => {
    const original = Reflect.get(prototype, name);
    return method(name, (date, ...args) => Reflect.apply(original, date, utcFormatArguments(args)));
  };
  return [
    ...[...PARTS, 'Day'].map((part) => utcMethod('get', part)),
    ...PARTS.map((part) => utcMethod('set', part)),
    ...['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'].map(localized),
    method('getYear', (date) => date.getUTCFullYear() - 1900),
    method('getTimezoneOffset', (date) => (Number.isNaN(date.getTime()) ? Number.NaN : 0)),
    method('toString', (date) => formatUtc(date, `${DAY} ${TIME}`)),
    method('toDateString', (date) => formatUtc(date, DAY)),
    method('toTimeString', (date) => formatUtc(date, TIME)),
    [Date, 'parse', parseUtc],
  ];
}

/** The arguments of `new Date`, with local times read as UTC. */
export function utcArguments(args: readonly unknown[]): readonly unknown[] {
  if (args.length > 1) return [Reflect.apply(Date.UTC, Date, args)];
  return args.map((value) => (typeof value === 'string' ? parseUtc(value) : value));
}

/** The locales and options of a format, with UTC and English as their defaults. */
export function utcFormatArguments([locales = 'en-US', options]: readonly unknown[]): readonly unknown[] {
  const { timeZone = 'UTC', ...others } = propertiesOf(options);
  return [locales, { ...others, timeZone }];
}

function method(name: string, compute: (date: Date, ...args: readonly unknown[]) => unknown): Replacement {
  function replacement(this: Date, ...args: readonly unknown[]) {
    return compute(this, ...args);
  }
  return [Date.prototype, name, replacement];
}

function parseUtc(value: unknown): number {
  const text = String(value);
  // ISO 8601 without a time is read as UTC anyway.
  if (ZONE.test(text) || /^[+-]?\d{4,6}(-\d\d){0,2}$/.test(text)) return parse(text);
  return parse(/\dT\d/i.test(text) ? `${text}Z` : `${text} Z`);
}

const DAY = '$1 $3 $2 $4';
const TIME = '$5 GMT+0000 (Coordinated Universal Time)';

/** Rearranges a text such as `Wed, 01 Jan 2025 00:00:00 GMT`. */
function formatUtc(date: Date, layout: string): string {
  return date.toUTCString().replace(/^(\w+), (\d+) (\w+) (\S+) (\S+) GMT$/, layout);
}
