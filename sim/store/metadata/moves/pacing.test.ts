import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseMetadataConfig } from '../config.ts';
import { TransferPace } from './transfer-pace.ts';

const mib = 1024 * 1024;
const settings = parseMetadataConfig({ members: ['m'] });

function say(pace: TransferPace, getP99Ms: number | undefined, nowMs: number, gets = 100, gateway = 'g'): void {
  pace.onReport(gateway, { kind: 'health.report', windowMs: 1_000, getP99Ms, gets, nodes: [], controlBytes: 0 }, nowMs);
}

describe('the pace of transfers', () => {
  it('halves each second while p99 is over its limit, down to a bound, and recovers linearly', () => {
    const pace = new TransferPace(settings);
    const rates: number[] = [];
    for (let second = 0; second < 24; second++) {
      say(pace, second < 6 ? 251 : 20, 1_000 * second);
      for (let quarter = 0; quarter < 4; quarter++) pace.step(1_000 * second + 250 * quarter);
      rates.push(pace.bytesPerSecond / mib);
    }
    expect(rates.slice(0, 6)).toEqual([16, 8, 4, 2, 1, 1]);
    expect(rates.slice(6, 10)).toEqual([3, 5, 7, 9]);
    expect(rates.at(-1)).toBe(32);
  });

  it('follows the gateway with the worst p99, ignoring small and old samples', () => {
    const pace = new TransferPace(settings);
    say(pace, 400, 0, 3);
    say(pace, undefined, 0, 0);
    pace.step(0);
    expect(pace.bytesPerSecond).toBe(32 * mib);
    say(pace, 10, 1_000, 100, 'g');
    say(pace, 400, 1_000, 100, 'h');
    pace.step(1_000);
    expect(pace.bytesPerSecond).toBe(16 * mib);
    pace.step(9_000);
    expect(pace.bytesPerSecond).toBe(18 * mib);
  });

  it('slows transfers but pauses no move under the default limit', () => {
    const pace = new TransferPace(settings);
    say(pace, 5_000, 0);
    pace.step(0);
    expect(pace).toMatchObject({ bytesPerSecond: 16 * mib, blocker: undefined });
  });

  it('lets balance wait while a written limit is passed, and until it has been kept by a margin for a while', () => {
    const pace = new TransferPace(parseMetadataConfig({ members: ['m'], transfers: { clientP99LimitMs: 250 } }));
    const blockers: boolean[] = [];
    for (const [second, p99] of [100, 240, 260, 240, 210, 190, 190, 190, 190, 240].entries()) {
      say(pace, p99, 1_000 * second);
      pace.step(1_000 * second);
      blockers.push(pace.blocker !== undefined);
    }
    expect(blockers).toEqual([false, false, true, true, true, true, true, true, false, false]);
  });

  it('stays between its bounds whatever is reported', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(1_000), fc.nat(2_000)), { maxLength: 60 }), (said) => {
        const pace = new TransferPace(settings);
        let nowMs = 0;
        for (const [p99, afterMs] of said) {
          nowMs += afterMs;
          say(pace, p99, nowMs);
          pace.step(nowMs);
          expect(pace.bytesPerSecond).toBeGreaterThanOrEqual(mib);
          expect(pace.bytesPerSecond).toBeLessThanOrEqual(32 * mib);
        }
      }),
      { seed: 1, numRuns: 100 },
    );
  });
});
