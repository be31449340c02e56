import { describe, expect, it } from 'vitest';
import { ExpiringSum, LeakyBucket, leakyBucketLimits, leakyBucketSchema } from './leaky-bucket.ts';

class Clock {
  ms = 0;
  nowMs(): number {
    return this.ms;
  }
  wallMs(): number {
    return this.ms;
  }
}

function bucketOf(settings: object, clock = new Clock()) {
  const parsed = leakyBucketSchema.parse({ kind: 'leaky-bucket', ...settings });
  return { bucket: new LeakyBucket(parsed, clock), clock, limits: leakyBucketLimits(parsed) };
}

function spendAll(bucket: LeakyBucket): number {
  let retries = 0;
  while (bucket.spend()) retries++;
  return retries;
}

describe('a leaky bucket', () => {
  // Twitter, Finagle, RetryBudgetTest: in no time, 10,000 requests, each followed by a try to repeat it.
  it.each([
    ...[0.1, 0.5, 0.25, 0.75, 0.99, 0.999, 0.9999, 0.01, 0.001, 0.0001].map((ratio) => ({
      ttlMs: 60_000,
      minPerS: 0,
      ratio,
    })),
    { ttlMs: 1_000, minPerS: 10, ratio: 0 },
    { ttlMs: 2_000, minPerS: 5, ratio: 0 },
    { ttlMs: 1_000, minPerS: 10, ratio: 0.1 },
    { ttlMs: 2_000, minPerS: 5, ratio: 0.5 },
  ])('allows as many retries as Finagle’s: $ratio of all and $minPerS a second for $ttlMs ms', (settings) => {
    const { bucket } = bucketOf(settings);
    let retries = 0;
    for (let request = 0; request < 10_000; request++) {
      bucket.earn();
      if (bucket.spend()) retries++;
    }
    const expected = Math.floor(10_000 * settings.ratio) + (settings.ttlMs / 1_000) * settings.minPerS;
    expect(Math.abs(retries - expected)).toBeLessThanOrEqual(1);
  });

  it('may allow more than one for each request, and none without either, as Finagle’s', () => {
    const twice = bucketOf({ minPerS: 0, ratio: 2 }).bucket;
    expect(twice.spend()).toBe(false);
    for (let i = 0; i < 10_000; i++) twice.earn();
    expect(spendAll(twice)).toBe(20_000);
    const empty = bucketOf({ minPerS: 0, ratio: 0 }).bucket;
    empty.earn();
    expect(empty.spend()).toBe(false);
  });

  // Twitter util, TokenBucketTest, "provisions reserves": 100 in three seconds, all taken at once; there 50 and 50 in
  // one slice.
  it('regains its reserve when old retries expire', () => {
    const { bucket, clock } = bucketOf({ minPerS: 33, ratio: 0, ttlMs: 3_000 });
    expect(spendAll(bucket)).toBe(99);
    for (const ms of [1_000, 2_000, 2_900]) {
      clock.ms = ms;
      expect(bucket.spend()).toBe(false);
    }
    clock.ms = 6_000;
    expect(spendAll(bucket)).toBe(99);
  });

  it('lets old deposits expire', () => {
    const { bucket, clock } = bucketOf({ minPerS: 0, ratio: 0.5, ttlMs: 3_000 });
    for (let i = 0; i < 100; i++) bucket.earn();
    expect(bucket.spend()).toBe(true);
    clock.ms = 3_000;
    expect(bucket.spend()).toBe(false);
  });

  it('keeps to its limits, however greedy its caller is', () => {
    const { bucket, clock, limits } = bucketOf({ minPerS: 2, ratio: 0.3, ttlMs: 1_000 });
    let requests = 0;
    let retries = 0;
    for (; clock.ms < 20_000; clock.ms += 7) {
      if (clock.ms % 5 === 0) {
        bucket.earn();
        requests++;
      }
      retries += spendAll(bucket);
    }
    const most = limits.ratio * requests + limits.burst * (1 + clock.ms / limits.everyMs);
    expect(retries).toBeLessThanOrEqual(most);
    expect(retries).toBeGreaterThan(0.8 * most);
  });
});

/** Seconds that pass, the amount that is then added, and the sum after it. */
type Step = readonly [seconds: number, amount: number, total: number];

// Twitter util, WindowedAdderTest: three seconds in three slices.
const published: Readonly<Record<string, readonly Step[]>> = {
  slides: [
    [0, 1, 1],
    [1, 0, 1],
    [0, 2, 3],
    [1, 0, 3],
    [1, 0, 2],
    [1, 0, 0],
  ],
  'skips slices': [
    [0, 1, 1],
    [1, 2, 3],
    [1, 1, 4],
    [2, 0, 1],
    [100, 0, 0],
    [0, 100, 100],
    [1, 0, 100],
  ],
  'starts anew': [
    [0, 100, 100],
    [1, 100, 200],
    [1, 100, 300],
    [100, 0, 0],
  ],
  'goes below zero': [
    [0, -2, -2],
    [0, 4, 2],
    [1, -2, 0],
    [0, -2, -2],
    [1, -2, -4],
    [1, 0, -6],
    [1, 0, -2],
    [1, 0, 0],
  ],
};

describe('an expiring sum', () => {
  it.each(Object.entries(published))('%s as Twitter’s', (_what, steps) => {
    const clock = new Clock();
    const sum = new ExpiringSum(clock, 3_000, 3);
    for (const [seconds, amount, total] of steps) {
      clock.ms += seconds * 1_000;
      sum.add(amount);
      expect(sum.total).toBe(total);
    }
  });
});
