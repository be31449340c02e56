/** Times, sizes and shares as text, in both directions. Inside the project a time is ms and a size is bytes. */

export const SECOND_MS = 1_000;
export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const DAY_MS = 86_400_000;

const TIMES: readonly (readonly [ms: number, names: string])[] = [
  [1e-6, 'ns nsec nanos nanoseconds'],
  [1e-3, 'us µs μs usec micros microseconds'],
  [1, 'ms msec msecs millis milliseconds'],
  [SECOND_MS, 's sec secs second seconds'],
  [MINUTE_MS, 'm min mins minute minutes'],
  [HOUR_MS, 'h hr hrs hour hours'],
  [DAY_MS, 'd day days'],
];
const MS_PER = new Map(TIMES.flatMap(([ms, names]) => names.split(' ').map((name) => [name, ms])));

/** Every spelling of a unit of time. */
export const TIME_WORDS: readonly string[] = [...MS_PER.keys()];

const PREFIXES = 'kmgtp';
const UNIT = /^(?:b|bytes?|([kmgtp])(i?b?))$/i;

// What settings accept. Without flags, which JSON Schema lacks.
export const durationText = /^\d+(\.\d+)? ?([uµ]s|ms|s|sec|m|min|h|hr|d|days?)$/;
export const byteSizeText = /^\d+(\.\d+)? ?([bB]ytes|BYTES|[bB]|[kmgtpKMGTP]([iI]?[bB])?)$/;
const bitRateText = /^(\d+(?:\.\d+)?) ?([kmgtKMGT]?)(?:bps|[bB]its?(?:\/s|\/sec)?)$/;
export const bandwidthText = new RegExp(`${byteSizeText.source.slice(0, -1)}(/s)?$|${bitRateText.source}`);

/** Milliseconds in a unit; NaN for an unknown one. */
export function msPer(unit: string): number {
  return MS_PER.get(unit.toLowerCase()) ?? Number.NaN;
}

/**
 * Bytes in a unit; NaN for an unknown one. `TiB` and the `T` of df count in 1,024s.
 *
 * @param kilo - What `kB` means: 1,000 on a disk's label, 1,024 to some tools.
 */
export function bytesPer(unit: string, kilo: 1000 | 1024): number {
  const [known, prefix, suffix] = UNIT.exec(unit.toLowerCase()) ?? [];
  if (prefix === undefined) return known === undefined ? Number.NaN : 1;
  let bytes = 1;
  for (let step = 0; step <= PREFIXES.indexOf(prefix); step++) bytes *= suffix === 'b' ? kilo : 1024;
  return bytes;
}

/** Splits `4.5 TB` into its number and its unit, which may be empty. */
export function splitSize(text: string): readonly [count: string, unit: string] {
  const at = text.search(/[a-zµμ%]*$/i);
  return [text.slice(0, at).trim(), text.slice(at)];
}

/** Milliseconds of `60s`, `1.5m`, `250ms`, `2h`, `1d`; undefined for any other text. */
export function parseDuration(text: string): number | undefined {
  const [count, unit] = splitSize(text);
  return durationText.test(text) ? Number(count) * msPer(unit) : undefined;
}

/** Bytes of `512b`, `64kb`, `64 KiB`, `64K`, `1.5mb`; undefined for any other text. To settings, 1 kb is 1 KiB. */
export function parseByteSize(text: string, kilo: 1000 | 1024 = 1024): number | undefined {
  const [count, unit] = splitSize(text);
  return byteSizeText.test(text) ? Math.floor(Number(count) * bytesPer(unit, kilo)) : undefined;
}

/** Bytes a second of `25Gbps` or `10 Gbit/s`, which count bits in 1,000s; undefined for any other text. */
export function parseBitRate(text: string): number | undefined {
  const [, count, prefix] = bitRateText.exec(text) ?? [];
  return count === undefined ? undefined : Math.round((Number(count) * bytesPer(`${prefix}b`, 1000)) / 8);
}

/** Bytes a second of a bit rate, or of a size with or without `/s`. Even `10Gb` is a size, in bytes. */
export function parseBandwidth(text: string): number | undefined {
  return parseBitRate(text) ?? parseByteSize(text.replace(/\/s$/, ''));
}

/** The speed of a link as it is sold: `10 Gbit/s`. */
export function formatBitRate(bytesPerS: number): string {
  return formatBytes(8 * bytesPerS).replace(/B$/, 'bit/s');
}

/** Says how a setting reads a bandwidth that looks like bits, such as `10Gb/s`; undefined for others. */
export function bytesReading(text: string): string | undefined {
  const [, bits] = /^([\d.]+ ?[MG]b)(\/s)?$/.exec(text) ?? [];
  const bytesPerS = parseBandwidth(text);
  if (bits === undefined || !bytesPerS) return undefined;
  return `${text} is read as bytes, which is ${formatBitRate(bytesPerS)}; write ${bits}ps for bits`;
}

/** Says how a setting reads a size that is written as on a disk's label; undefined for others, such as `16mb`. */
export function binaryReading(text: string): string | undefined {
  const size = text.replace(/\/s$/, '');
  const [count, unit] = splitSize(size);
  const bytes = parseByteSize(size);
  if (!bytes || !/^([MG]B|[tpTP][bB])$/.test(unit)) return undefined;
  const binary = `${count} ${unit.charAt(0).toUpperCase()}iB`;
  return `${size} is read as ${binary}, which is ${formatBytes(bytes)}`;
}

/** Printed for a figure without a sample; the page never shows NaN. */
export const NO_SAMPLE = 'no sample';

/** To `digits` significant digits, without exponent or trailing zeros, with thin spaces between thousands. */
export function formatNumber(value: number, digits = 3): string {
  if (!Number.isFinite(value)) return NO_SAMPLE;
  if (value === 0) return '0';
  const magnitude = Math.floor(Math.log10(Math.abs(value)));
  const decimals = Math.min(Math.max(digits - 1 - magnitude, 0), 6);
  const fixed = value
    .toFixed(decimals)
    .replace(/(\.\d*?)0+$/, '$1')
    .replace(/\.$/, '');
  const [whole = '0', fraction] = fixed.replace('-', '').split('.');
  const grouped = whole.replace(/\B(?=(\d{3})+$)/g, '\u202f');
  return `${value < 0 && Number(fixed) !== 0 ? '−' : ''}${grouped}${fraction === undefined ? '' : `.${fraction}`}`;
}

/** `12.3 MB`, as figures are printed; in 1,024s `64 KiB`, as settings are written. */
export function formatBytes(bytes: number, kilo: 1000 | 1024 = 1000): string {
  if (!Number.isFinite(bytes)) return NO_SAMPLE;
  const units = kilo === 1000 ? ['B', 'kB', 'MB', 'GB', 'TB', 'PB'] : ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
  let step = 0;
  let scaled = bytes;
  for (; Math.abs(scaled) >= kilo - 0.5 && step < units.length - 1; step++) scaled /= kilo;
  return `${formatNumber(scaled)} ${units[step]}`;
}

/** A length or a point of virtual time, in the unit a person would say: `340 ms`, `63.2 s`, `14 min`, `3.1 h`. */
export function formatMs(ms: number): string {
  if (!Number.isFinite(ms)) return NO_SAMPLE;
  const size = Math.abs(ms);
  // What rounds to a second is one.
  if (Math.round(size) < SECOND_MS) return `${formatNumber(ms)} ms`;
  if (size < 5 * MINUTE_MS) return `${formatNumber(ms / SECOND_MS)} s`;
  if (size < 2 * HOUR_MS) return `${formatNumber(ms / MINUTE_MS)} min`;
  if (size < 2 * DAY_MS) return `${formatNumber(ms / HOUR_MS)} h`;
  return `${formatNumber(ms / DAY_MS)} days`;
}

/** A time that somebody chose, without rounding it: `250 ms`, `61.25 s`, `5 min`. */
export function formatExactMs(ms: number): string {
  if (ms < SECOND_MS && ms > 0) return `${Number(ms.toPrecision(4))} ms`;
  return ms >= 2 * MINUTE_MS && ms % MINUTE_MS === 0 ? `${ms / MINUTE_MS} min` : seconds(ms);
}

/** A size that somebody chose, without rounding it: `4 MB`, `16 MiB`, `1 234 567 B`. */
export function formatExactBytes(bytes: number): string {
  const texts = [formatBytes(bytes), formatBytes(bytes, 1024)];
  return texts.find((text) => parseByteSize(text, 1000) === bytes) ?? `${formatNumber(bytes, 16)} B`;
}

/** The shortest text that a setting reads as exactly this time or size: `90s`, `16mb`; else the plain number. */
export function settingWord(value: number, kind: 'time' | 'size'): string {
  const [units, per] =
    kind === 'time'
      ? [['h', 'min', 's', 'ms'], msPer]
      : [['pb', 'tb', 'gb', 'mb', 'kb'], (unit: string) => bytesPer(unit, 1024)];
  const unit = units.find((each) => value > 0 && (each === 'ms' || value % per(each) === 0));
  return unit === undefined ? String(value) : `${value / per(unit)}${unit}`;
}

/** For times that the reader compares with each other: to the millisecond, `12.345 s`, or with fixed decimals. */
export function seconds(ms: number, decimals?: number): string {
  return `${decimals === undefined ? Math.round(ms) / SECOND_MS : (ms / SECOND_MS).toFixed(decimals)} s`;
}

/** The time of a call, rounded up to a microsecond so that `run --at` finds the call: `12.000413s`. */
export function momentWord(ms: number, gap = ''): string {
  return `${Math.max(0, Math.ceil(1_000 * ms - 1e-4)) / 1e6}${gap}s`;
}

/** A share of one as text, to so many significant digits without trailing zeros, or with fixed decimals. */
export function percent(
  share: number,
  precision: { readonly digits: number } | { readonly decimals: number } = { digits: 4 },
): string {
  const value = 100 * share;
  return `${'digits' in precision ? Number(value.toPrecision(precision.digits)) : value.toFixed(precision.decimals)} %`;
}
