/** Bucket widths that are easy to read, from 10 ms to a day. */
const NICE_WIDTHS_MS = [
  10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 15_000, 30_000, 60_000, 120_000, 300_000, 600_000, 900_000,
  1_800_000, 3_600_000, 7_200_000, 14_400_000, 21_600_000, 43_200_000, 86_400_000,
];

const MAX_BUCKETS = 300;

/** The narrowest width, in ms, that cuts a run of `durationMs` into at most 300 buckets and is easy to read. */
export function niceBucketWidthMs(durationMs: number): number {
  for (const widthMs of NICE_WIDTHS_MS) if (widthMs * MAX_BUCKETS >= durationMs) return widthMs;
  const dayMs = 86_400_000;
  return Math.ceil(durationMs / MAX_BUCKETS / dayMs) * dayMs;
}

/** The time axis of a record's series. */
export class TimeBuckets {
  readonly widthMs: number;
  readonly count: number;

  constructor(durationMs: number, widthMs: number = niceBucketWidthMs(durationMs)) {
    this.widthMs = widthMs;
    this.count = Math.max(1, Math.ceil(durationMs / widthMs));
  }

  /** The start of bucket `index`, which is also the end of the previous bucket. */
  startMs(index: number): number {
    return index * this.widthMs;
  }

  /** Index of the bucket that holds a time; the first or last for times outside the axis. */
  at(nowMs: number): number {
    return Math.min(this.count - 1, Math.max(0, Math.floor(nowMs / this.widthMs)));
  }

  /**
   * Groups the buckets into windows of at least `minBuckets`, if the run is long enough. No window spans the end of
   * warm-up. Returns the index of the first bucket after each window.
   */
  windowEnds(minBuckets: number, warmupMs: number): ReadonlySet<number> {
    const firstMeasured = Math.min(this.count, Math.ceil(warmupMs / this.widthMs));
    const splitEvenly = (from: number, to: number) => {
      const length = Math.max(1, Math.floor((to - from) / Math.max(1, Math.ceil(minBuckets))));
      return Array.from({ length }, (_, i) => from + Math.round(((i + 1) * (to - from)) / length));
    };
    return new Set([...splitEvenly(0, firstMeasured), ...splitEvenly(firstMeasured, this.count)]);
  }

  zeros(): number[] {
    return new Array<number>(this.count).fill(0);
  }

  /** A series without any measurement. */
  gaps(): (number | null)[] {
    return new Array<number | null>(this.count).fill(null);
  }
}

/**
 * Sets a value in a series of zeros. Most nodes of a large cluster are idle in most buckets, and each of their series
 * lies elsewhere in memory, so a write that is left out saves a cache miss.
 */
export function setUnlessZero(series: number[], index: number, value: number): void {
  if (value !== 0) series[index] = value;
}
