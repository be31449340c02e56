import { describe, expect, it } from 'vitest';
import published from '../../testdata/client-balancers.json' with { type: 'json' };
import { balancerOf, picksOf, REQUEST, type TestBackend, tableOf } from '../../testdata/test-backends.ts';
import { DecayingAverages } from './decaying-averages.ts';

describe('decaying average', () => {
  it('has the values of Finagle’s EmaTest, to the bit', () => {
    const { window_ms, initial, step_ms, sample, values } = published.ema;
    const averages = new DecayingAverages(window_ms);
    averages.update(tableOf([1]), 0);
    averages.set(0, initial, 0);
    expect(values.map((_, i) => averages.observe(0, sample, (i + 1) * step_ms))).toEqual(values);
  });

  it('fades the same however often it is looked at', () => {
    const averages = new DecayingAverages(300);
    averages.update(tableOf([1, 1]), 0);
    for (const place of [0, 1]) averages.set(place, 80, 0);
    for (let ms = 1; ms < 500; ms++) averages.observe(0, 0, ms);
    expect(averages.faded(0, 0, 500)).toBeCloseTo(averages.faded(1, 0, 500), 10);
    expect(averages.faded(1, 0, 500)).toBeCloseTo(80 * Math.exp(-500 / 300), 10);
  });
});

/** Two backends, a clock that can be set, and the balancer under test. */
function pair(name: string, options: unknown) {
  const clock = { ms: 0 };
  const table = tableOf([1, 1]);
  const [a, b] = table;
  if (a === undefined || b === undefined) throw new Error('no table');
  const balancer = balancerOf(name, options, table, { nowMs: () => clock.ms });
  const always = () => [...new Set(picksOf(balancer, table, 40))];
  return { clock, table, a, b, balancer, always };
}

describe('ewma', () => {
  it('prefers the faster backend until its lead has decayed', () => {
    const { clock, a, b, balancer, always } = pair('ewma', { decayMs: 100 });
    clock.ms = 10;
    balancer.onDone(a, 'ok', 20);
    balancer.onDone(b, 'ok', 10);
    expect(always()).toEqual([1]);
    // b is measured again as slow, a only fades: 20 e^−3 ≈ 1.
    clock.ms = 310;
    balancer.onDone(b, 'ok', 10);
    expect(always()).toEqual([0]);
  });

  // As in ingress-nginx, an average without samples has fully decayed.
  it('takes the first answer in full, and mixes the next ones in by the time between them', () => {
    const { clock, a, b, balancer, always } = pair('ewma', { decayMs: 100 });
    clock.ms = 10;
    balancer.onDone(a, 'ok', 20);
    balancer.onDone(b, 'ok', 19);
    expect(always()).toEqual([1]);
    // 19 e^−0.1 + 40 (1 − e^−0.1) ≈ 21 against 20 e^−0.1 ≈ 18.1.
    clock.ms = 20;
    balancer.onDone(b, 'ok', 40);
    expect(always()).toEqual([0]);
  });

  it('has no mean for new backends before the first answer', () => {
    const table = tableOf([1, 1]);
    const [, second] = table;
    if (second === undefined) throw new Error('no table');
    const balancer = balancerOf('ewma', {}, table.slice(0, 1));
    balancer.update(table);
    balancer.onDone(second, 'ok', 10);
    expect(new Set(picksOf(balancer, table, 40))).toEqual(new Set([0]));
  });

  // ingress-nginx, ewma_test.lua: averages of 0.2, 0.3 and 1.2 s that were touched 1, 5 and 20 s ago.
  describe('as ingress-nginx tests its own', () => {
    function measured() {
      const clock = { ms: 0 };
      const table = tableOf([1, 1, 1]);
      const balancer = balancerOf('ewma', {}, table, { nowMs: () => clock.ms });
      const answer = (place: number, atMs: number, tookMs: number) => {
        clock.ms = atMs;
        const backend = table[place];
        if (backend !== undefined) balancer.onDone(backend, 'ok', tookMs);
      };
      answer(2, 0, 1_200);
      answer(1, 15_000, 300);
      answer(0, 19_000, 200);
      clock.ms = 20_000;
      return { clock, table, balancer, answer };
    }

    it('picks the lowest decayed score, not the lowest average', () => {
      const { table, balancer } = measured();
      expect(
        new Set(
          picksOf(
            balancer,
            [table[0], table[2]].flatMap((each) => each ?? []),
            40,
          ),
        ),
      ).toEqual(new Set([2]));
    });

    it.each([
      { tookMs: 200, faster: 'the other' },
      { tookMs: 217, faster: 'the new backend' },
    ])('sets a new backend to the mean of those that stay, 0.7 s: against $tookMs ms $faster wins', (test) => {
      const { clock, table, balancer, answer } = measured();
      const [first, , third] = table;
      if (first === undefined || third === undefined) throw new Error('no table');
      const joiner = { ...first, id: 'new', index: 1 };
      balancer.update([first, joiner, third]);
      // Ten seconds later 257.5 ms of that are left; the third has 1,200 e^−3 + 0.95 × the answer: 250 or 266 ms.
      answer(2, 30_000, test.tookMs);
      clock.ms = 30_000;
      expect(new Set(picksOf(balancer, [joiner, third], 40))).toEqual(new Set([test.tookMs === 200 ? 2 : 1]));
    });
  });
});

describe('peak ewma', () => {
  it('jumps to a peak at once and comes down by the decay time', () => {
    const { clock, a, b, balancer, always } = pair('peak-ewma', { decayMs: 1_000 });
    balancer.onDone(a, 'ok', 10);
    balancer.onDone(b, 'ok', 11);
    expect(always()).toEqual([0]);
    balancer.onDone(a, 'ok', 100);
    expect(always()).toEqual([1]);
    // 100 e^−t falls below 11 after 2.2 s, if b is kept at 11.
    for (const [ms, expected] of [
      [2_100, 1],
      [2_300, 0],
    ] as const) {
      clock.ms = ms;
      balancer.onDone(b, 'ok', 11);
      expect(always()).toEqual([expected]);
    }
  });

  it('compares a peak with the decayed average once that has been read', () => {
    // Finagle’s `get` observes 0: of 100 ms, 20 are left after 1.61 s. So 50 ms are a peak, and not 50 (1 − 0.2) +
    // 100 × 0.2 = 60.
    const { clock, a, b, balancer, always } = pair('peak-ewma', { decayMs: 1_000 });
    balancer.onDone(a, 'ok', 100);
    clock.ms = 1_610;
    balancer.onDone(b, 'ok', 55);
    expect(always()).toEqual([0]);
    balancer.onDone(a, 'ok', 50);
    expect(always()).toEqual([0]);
  });

  it('multiplies by the requests in flight and the next', () => {
    const { a, b, balancer, always } = pair('peak-ewma', {});
    balancer.onDone(a, 'ok', 10);
    balancer.onDone(b, 'ok', 25);
    a.inFlight = 1;
    expect(always()).toEqual([0]);
    a.inFlight = 2;
    expect(always()).toEqual([1]);
  });

  // Finagle, P2CPeakEwmaTest: 100 nodes that take 1, or 5, and one that never answers, or takes 10; a request each
  // tick.
  it.each([
    { latency: 1, last: Number.POSITIVE_INFINITY, least: 1, most: 1 },
    { latency: 5, last: 10, least: 40, most: 60 },
  ])('of 10,000 requests, one that takes $last where others take $latency gets $least to $most', (test) => {
    const table = tableOf(new Array<number>(101).fill(1));
    const clock = { ms: 0 };
    const balancer = balancerOf('peak-ewma', { decayMs: 150 }, table, { nowMs: () => clock.ms });
    const ends = new Map<number, TestBackend[]>();
    const counts = table.map(() => 0);
    for (; clock.ms < 10_000; clock.ms++) {
      const backend = table[balancer.pick(table, REQUEST).index];
      if (backend === undefined) throw new Error('picked from nowhere');
      counts[backend.index] = (counts[backend.index] ?? 0) + 1;
      backend.inFlight++;
      const took = backend.index === 100 ? test.last : test.latency;
      ends.set(clock.ms + took, [...(ends.get(clock.ms + took) ?? []), backend]);
      for (const done of ends.get(clock.ms) ?? []) {
        done.inFlight--;
        balancer.onDone(done, 'ok', done.index === 100 ? test.last : test.latency);
      }
    }
    expect(counts.at(-1)).toBeGreaterThanOrEqual(test.least);
    expect(counts.at(-1)).toBeLessThanOrEqual(test.most);
  });

  it('sends no second request to a backend that has not answered its first', () => {
    const { table, a, b, balancer } = pair('peak-ewma', {});
    balancer.onDone(a, 'ok', 5_000);
    b.inFlight = 1;
    expect(balancer.pick(table, REQUEST)).toBe(a);
    b.inFlight = 0;
    expect(balancer.pick(table, REQUEST)).toBe(b);
  });
});
