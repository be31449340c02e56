import type { ClientConfig } from './config.ts';

/** The slowest transfer that the default deadline allows for. A single hard disk is over ten times as fast. */
const DEFAULT_MIN_BYTES_PER_S = 10e6;

/** How long a get or put of this size may take. */
export function deadlineMsFor({ deadlineMs, maxDeadlineMs, minBytesPerS }: ClientConfig, sizeBytes: number): number {
  if (minBytesPerS !== undefined) return deadlineMs + (1_000 * sizeBytes) / minBytesPerS;
  return Math.max(deadlineMs, Math.min(maxDeadlineMs, (1_000 * sizeBytes) / DEFAULT_MIN_BYTES_PER_S));
}
