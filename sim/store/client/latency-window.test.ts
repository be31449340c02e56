import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { seededStream } from '../../algorithms/balancers/shared/seeded-stream.ts';
import { LatencyWindow } from './hedging.ts';

describe('recent latencies', () => {
  it('say nothing while they are few', () => {
    const window = new LatencyWindow(0.95);
    for (let i = 0; i < 31; i++) window.record(1);
    expect(window.valueMs).toBeUndefined();
    window.record(1);
    expect(window.valueMs).toBe(1);
  });

  it('have the stated share at or below the value, and less than that below it', async () => {
    const latencies = fc.array(fc.integer({ min: 0, max: 50 }), { minLength: 256, maxLength: 256 });
    await fc.assert(
      fc.property(latencies, fc.constantFrom(0.5, 0.9, 0.95, 0.99), (all, quantile) => {
        const window = new LatencyWindow(quantile);
        for (const latencyMs of all) window.record(latencyMs);
        const value = window.valueMs ?? Number.NaN;
        expect(all.filter((latencyMs) => latencyMs <= value).length).toBeGreaterThanOrEqual(quantile * 256);
        expect(all.filter((latencyMs) => latencyMs < value).length).toBeLessThan(quantile * 256);
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  it('forget what is long past', () => {
    const window = new LatencyWindow(0.95);
    for (let i = 0; i < 256; i++) window.record(100);
    for (let i = 0; i < 256; i++) window.record(2);
    expect(window.valueMs).toBe(2);
  });

  it('leaves as many above its quantile as it says, though those that a hedge overtakes are never known', () => {
    const random = seededStream(1);
    const window = new LatencyWindow(0.95);
    let late = 0;
    const gets = 50_000;
    for (let i = 0; i < gets; i++) {
      const latencyMs = Math.exp(2 * random.normal());
      const isLate = latencyMs > (window.valueMs ?? Number.POSITIVE_INFINITY);
      if (isLate) late += 1;
      const isOvertaken = isLate && latencyMs > (window.valueMs ?? 0) + Math.exp(2 * random.normal());
      window.record(isOvertaken ? Number.POSITIVE_INFINITY : latencyMs);
    }
    expect(late / gets).toBeGreaterThan(0.047);
    expect(late / gets).toBeLessThan(0.053);
  });

  it('keeps the last value that it knew while all are given up', () => {
    const window = new LatencyWindow(0.5);
    for (let i = 0; i < 32; i++) window.record(7);
    for (let i = 0; i < 512; i++) window.record(Number.POSITIVE_INFINITY);
    expect(window.valueMs).toBe(7);
  });
});
