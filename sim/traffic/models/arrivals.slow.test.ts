import { describe, expect, it } from 'vitest';
import { testStream } from '../testdata/traffic.ts';
import { type Arrivals, arrivalKinds } from './arrivals.ts';

/** Requests in each of `windows` windows of 100 ms, at 1 request per ms. */
function counts(arrivals: Arrivals, windows: number, seed: string): Float64Array {
  const stream = testStream(seed);
  const found = new Float64Array(windows);
  for (let at = arrivals.gap(stream); at < windows * 100; at += arrivals.gap(stream)) {
    const window = Math.floor(at / 100);
    found[window] = (found[window] ?? 0) + 1;
  }
  return found;
}

const mean = (values: Float64Array) => values.reduce((sum, value) => sum + value, 0) / values.length;

describe('arrivals in bursts', () => {
  it('keep the mean rate, and vary as a Markov-modulated Poisson process does', () => {
    const factor = 5;
    const share = 0.2;
    const burst = 20;
    const found = counts(
      arrivalKinds.build(arrivalKinds.schema.parse({ kind: 'mmpp', factor, share, burst }), 1),
      20_000,
      'a',
    );
    const average = mean(found);
    const variance = mean(found.map((count) => (count - average) * (count - average)));
    // Var N(t) = t + 2 v τ (t - τ (1 - e^(-t/τ))), with the variance v of the rate, and its memory τ.
    const calm = 1 / (1 - share + share * factor);
    const v = share * (1 - share) * (factor - 1) * (factor - 1) * calm * calm;
    const tau = burst * (1 - share);
    const expected = 100 + 2 * v * tau * (100 - tau * (1 - Math.exp(-100 / tau)));
    // Over 20,000 windows the mean has a standard deviation of 0.4 %, the variance one of about 2 %.
    expect(Math.abs(average / 100 - 1)).toBeLessThan(0.02);
    expect(Math.abs(variance / expected - 1)).toBeLessThan(0.08);
  });

  it('stop for as long as a Pareto distribution says', () => {
    const arrivals = arrivalKinds.build(arrivalKinds.schema.parse({ kind: 'on-off', on: 50, off: 150, shape: 1.5 }), 1);
    const stream = testStream('b');
    const silences: number[] = [];
    while (silences.length < 20_000) {
      const gap = arrivals.gap(stream);
      // Shortest silence: 150 (1.5 - 1) / 1.5 = 50; at 4 requests per ms no gap comes near it while they come.
      if (gap > 50) silences.push(gap);
    }
    for (const times of [2, 5, 20]) {
      const share = silences.filter((gap) => gap > 50 * times).length / silences.length;
      const expected = Math.exp(-1.5 * Math.log(times));
      expect(Math.abs(share - expected)).toBeLessThan(0.01 + 4 * Math.sqrt(expected / 20_000));
    }
  });

  it('keep the mean rate over many times of on and off', () => {
    const spec = arrivalKinds.schema.parse({ kind: 'on-off', on: 10, off: 10, shape: 3 });
    expect(Math.abs(mean(counts(arrivalKinds.build(spec, 1), 20_000, 'c')) / 100 - 1)).toBeLessThan(0.02);
  });
});
