import { describe, expect, it } from 'vitest';
import { summariseLoggedLatencies } from './operations.ts';
import { loggedLatenciesSchema } from './schema/clients.ts';

const timesOf = (...tookMs: readonly number[]) => summariseLoggedLatencies([{ op: 'get', tookMs }]);

describe('logged times in a record', () => {
  it('are reported as simulated ones are', () => {
    const logged = summariseLoggedLatencies([
      { op: 'get', tookMs: Array.from({ length: 1_000 }, (_, i) => i + 1) },
      { op: 'put', tookMs: [3.25] },
    ]);
    const whole = { timeScale: 20, covers: 'all', ...logged };
    expect(loggedLatenciesSchema.parse(whole)).toEqual(whole);
    const [get, put] = logged.operations;
    expect(get?.latency).toMatchObject({ count: 1_000, meanMs: 500.5, maxMs: 1_000 });
    expect(new Map(get?.latency.percentiles).get(0.99)).toBeCloseTo(990, -1);
    expect(put?.latency.maxMs).toBe(3.25);
  });

  it.each([
    ['whole seconds', [0, 3_000, 12_000], 1_000],
    ['hundredths of a second', [10, 220, 3_000], 10],
    ['whole ms', [1, 20, 300], 1],
    ['fractions of a ms', [1, 20.5, 300], 0],
  ])('are known to be %s', (_what, tookMs, gridMs) => {
    expect(timesOf(...tookMs).gridMs).toBe(gridMs);
  });
});
