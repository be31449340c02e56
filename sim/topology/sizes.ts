import { InputError } from '../input/input-error.ts';

/** No disk is smaller, so a lower number is in some unit that the file does not name. */
export const MIN_UNITLESS_BYTES = 1e8;

const PREFIXES = 'kmgtp';
const UNIT = /^(?:b|bytes?|([kmgtp])(i?b?))$/i;

/** Splits `4.5 TB` into its number and its unit, which may be empty. */
export function splitSize(text: string): readonly [count: string, unit: string] {
  const at = text.search(/[a-z%]*$/i);
  return [text.slice(0, at).trim(), text.slice(at)];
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

/** A size as tools print it: without thousands separators, but with the decimal mark of their locale. */
export function printedBytes(text: string, kilo: 1000 | 1024): number {
  const [count, unit] = splitSize(text);
  const bytes = Math.round(Number(count.replace(',', '.')) * bytesPer(unit || 'b', kilo));
  if (count !== '' && bytes >= 0) return bytes;
  throw new InputError(`found '${text}'; accepted: a size such as 4 TB`);
}

/** In powers of 1,000, as reports print sizes. */
export function formatSize(bytes: number): string {
  const unit = ['PB', 'TB', 'GB', 'MB', 'kB'].find((each) => bytes >= bytesPer(each, 1000)) ?? 'B';
  return `${Number((bytes / bytesPer(unit, 1000)).toPrecision(3))} ${unit}`;
}
