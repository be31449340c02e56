import { describe, expect, it } from 'vitest';
import { summariseLoggedLatencies } from '../../record/operations.ts';
import { compareLoggedLatencies } from './log-agreement-times.ts';

/** Latencies spread evenly up to `most` ms. */
const upTo = (most: number, count: number) => Array.from({ length: count }, (_, i) => (most * (i + 1)) / count);
const timesOf = (op: string, tookMs: readonly number[]) => summariseLoggedLatencies([{ op, tookMs }]);
const compare = (logged: readonly number[], simulated: readonly number[], op = 'get') =>
  compareLoggedLatencies(timesOf(op, logged), timesOf(op, simulated).operations);

describe('logged and simulated times', () => {
  it('are compared by median and p99, with the confidence interval of the logged ones', () => {
    const [median, p99] = compare(upTo(100, 10_000), upTo(120, 10_000));
    expect(median).toMatchObject({ op: 'get', quantile: 0.5, answers: 10_000, apart: 'no' });
    expect(median?.loggedMs).toBeCloseTo(50, 0);
    expect(p99?.loggedMs).toBeCloseTo(99, 0);
    // 9,900 ± 1.96 × √(10,000 × 0.99 × 0.01) of the answers are quicker.
    expect(p99?.lowMs).toBeCloseTo(98.8, 0);
    expect(p99?.highMs).toBeCloseTo(99.2, 0);
    expect(p99?.simulatedMs).toBeCloseTo(118.8, 0);
  });

  it.each([
    ['no', 100, 195, 2_000],
    ['no', 100, 51, 2_000],
    ['surely', 100, 210, 20_000],
    ['surely', 100, 45, 20_000],
    ['perhaps', 100, 210, 400],
  ] as const)('are %s too far apart with up to %d and %d ms, and %d answers', (apart, logged, simulated, count) => {
    expect(compare(upTo(logged, count), upTo(simulated, count))[0]?.apart).toBe(apart);
  });

  it('allow for rounding in the log: 0 ms may be almost 1', () => {
    const [median] = compare(new Array(1_000).fill(0).with(0, 1), new Array(1_000).fill(1.9));
    expect(median).toMatchObject({ loggedMs: 0, lowMs: 0, highMs: 1, apart: 'perhaps' });
  });

  it('are left out where there are fewer than 400 answers to an operation, or it is not compared', () => {
    expect(compare(upTo(100, 399), upTo(100, 1_000))).toEqual([]);
    expect(compare(upTo(100, 1_000), upTo(100, 399))).toEqual([]);
    expect(compare(upTo(100, 1_000), upTo(100, 1_000), 'list')).toEqual([]);
    expect(compareLoggedLatencies(undefined, timesOf('get', upTo(100, 1_000)).operations)).toEqual([]);
  });
});
