import { formatBytes, formatMs, formatNumber, formatPercent } from '../answer/format.ts';

export type TraitUnit = 'fraction' | 'ratio' | 'count' | 'ms' | 'bytes';

/** Formats the value of a trait or of a cost in its unit. */
export function formatTraitValue(value: number, unit: TraitUnit): string {
  switch (unit) {
    case 'fraction':
      return formatPercent(Math.round(1_000 * value) / 1_000);
    case 'bytes':
      return formatBytes(value);
    case 'ms':
      return value < 1 ? `${formatNumber(1_000 * value, 2)} µs` : formatMs(value);
    default:
      return formatNumber(value, 2);
  }
}
