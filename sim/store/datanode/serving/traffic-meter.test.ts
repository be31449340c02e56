import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { seededStream } from '../../../algorithms/balancers/shared/seeded-stream.ts';
import { TrafficMeter } from './traffic-meter.ts';

function metered() {
  const clock = { ms: 0 };
  const meter = new TrafficMeter({ nowMs: () => clock.ms, wallMs: () => 0 }, { trafficWindowMs: 5_000 });
  /** Beats once a second, after `each` has had its requests. */
  const run = (seconds: number, each: () => void) => {
    for (let i = 0; i < seconds; i++) {
      each();
      clock.ms += 1_000;
      meter.report();
    }
  };
  return { meter, run };
}

describe('traffic meter', () => {
  it('comes to the true rates, and forgets them within some windows', () => {
    const { meter, run } = metered();
    run(40, () => {
      for (let i = 0; i < 30; i++) meter.onRead(`b.${i}`, 3, 100);
      for (let i = 0; i < 10; i++) meter.onWrite(3, 500);
      meter.onWrite(8, 700);
    });
    const [busiest, next] = meter.report();
    expect(busiest?.partition).toBe(3);
    expect(busiest?.requestsPerS).toBeCloseTo(40, 0);
    expect(busiest?.bytesPerS).toBeCloseTo(8_000, -2);
    expect(busiest?.writtenBytesPerS).toBeCloseTo(5_000, -2);
    expect(next).toMatchObject({ partition: 8, topKeyPerS: 0 });
    run(5, () => {});
    const [fading] = meter.report();
    expect(fading?.requestsPerS).toBeGreaterThan(10);
    expect(fading?.requestsPerS).toBeLessThan(20);
    run(60, () => {});
    expect(meter.report()).toEqual([]);
  });

  it('counts every read, however many come between two beats', () => {
    const { meter, run } = metered();
    run(40, () => {
      for (let i = 0; i < 1_000; i++) meter.onRead(i % 4 === 0 ? 'hot' : `b.${i}`, i % 2, 100);
    });
    const reported = meter.report();
    expect(reported.map(({ partition }) => partition)).toEqual([0, 1]);
    for (const { requestsPerS, bytesPerS } of reported) {
      expect(requestsPerS).toBeCloseTo(500, 0);
      expect(bytesPerS).toBeCloseTo(50_000, -2);
    }
    expect(reported[0]?.topKeyPerS).toBeCloseTo(250, -1);
  });

  it('tells one hot key from many warm ones', () => {
    const { meter, run } = metered();
    let next = 0;
    run(12, () => {
      for (let i = 0; i < 100; i++) meter.onRead(i < 60 ? 'hot' : `cold.${next++}`, 1, 100);
      for (let i = 0; i < 100; i++) meter.onRead(`warm.${next++ % 200}`, 2, 100);
    });
    const reported = new Map(meter.report().map((each) => [each.partition, each.topKeyPerS]));
    expect(reported.get(1)).toBeCloseTo(60, -1);
    expect(reported.get(2)).toBeLessThan(5);
  });

  it('finds the hottest key where none has most of the reads, and keeps to it', () => {
    const { meter, run } = metered();
    const stream = seededStream(1);
    const reported: number[] = [];
    run(120, () => {
      for (let i = 0; i < 100; i++) {
        const draw = stream.below(100);
        meter.onRead(draw < 40 ? 'hot' : draw < 65 ? 'warm' : `cold.${draw}`, 1, 100);
      }
      reported.push(meter.report()[0]?.topKeyPerS ?? 0);
    });
    for (const perS of reported.slice(60)) expect(perS).toBeCloseTo(40, -1.3);
  });

  it('reports no more reads of the hottest key than there were, and at most an eighth of all reads less', async () => {
    // Metwally et al., theorems 1 to 3: with m counters over N reads no count is off by more than N / m.
    const key = fc.oneof(fc.nat(3), fc.nat(12), fc.nat(1_000));
    await fc.assert(
      fc.property(fc.array(key, { minLength: 1, maxLength: 400 }), (reads) => {
        const { meter, run } = metered();
        run(4, () => {});
        const counts = new Map<number, number>();
        run(1, () => {
          for (const read of reads) {
            meter.onRead(`${read}`, 0, 100);
            counts.set(read, (counts.get(read) ?? 0) + 1);
          }
        });
        const reported = (meter.report()[0]?.topKeyPerS ?? 0) * 5;
        const most = Math.max(...counts.values());
        expect(reported).toBeLessThanOrEqual(most + 1e-9);
        expect(reported).toBeGreaterThanOrEqual(most - reads.length / 8 - 1e-9);
      }),
      { seed: 1, numRuns: 200 },
    );
  });

  it('reports the busiest 64 partitions and no more', () => {
    const { meter, run } = metered();
    run(3, () => {
      for (let partition = 0; partition < 100; partition++)
        for (let i = 0; i <= partition; i++) meter.onWrite(partition, 1);
    });
    const reported = meter.report().map(({ partition }) => partition);
    expect(reported).toEqual(Array.from({ length: 64 }, (_, i) => 99 - i));
  });
});
