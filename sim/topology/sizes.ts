import { bytesPer, splitSize } from '../base/units.ts';
import { InputError } from '../input/input-error.ts';

/** No disk has fewer bytes than this, so a smaller number without a unit cannot be in bytes. */
export const MIN_UNITLESS_BYTES = 1e8;

/** Parses a size as tools print it: without thousands separators, but with the decimal mark of their locale. */
export function printedBytes(text: string, kilo: 1000 | 1024): number {
  const [count, unit] = splitSize(text);
  const bytes = Math.round(Number(count.replace(',', '.')) * bytesPer(unit || 'b', kilo));
  if (count !== '' && bytes >= 0) return bytes;
  throw new InputError(`found '${text}'; accepted: a size such as 4 TB`);
}
