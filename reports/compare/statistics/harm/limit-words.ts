import { formatMs, formatSome, shorten } from '../../../answer/format.ts';
import type { SlowLimit } from './slow-limits.ts';

/** `get over 40 ms and put over 90 ms`, or `over 40 ms` if several kinds of requests share their limit. */
export function describeSlowLimits(limits: readonly SlowLimit[]): string {
  const [first] = limits;
  if (first !== undefined && limits.length > 1 && limits.every(({ ms }) => ms === first.ms))
    return `over ${formatMs(first.ms)}`;
  return formatSome(limits.map(({ load, op, ms }) => `${shorten(load, 20)} ${op} over ${formatMs(ms)}`.trim()));
}
