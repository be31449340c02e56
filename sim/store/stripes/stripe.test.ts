import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { codeOf } from '../../algorithms/codes/code.ts';
import type { TimerHandler } from '../../host.ts';
import { part } from '../messages/byte-range.ts';
import { atOnce, MAX_TURN_BYTES, type Steps, Stepwise } from './stepwise.ts';
import { decode, encode, positionsIn } from './stripe.ts';

describe('a stripe', () => {
  it('gives any range of a real body or a scale model, from its data shards or from any k', async () => {
    const cases = fc.record({
      bytes: fc.uint8Array({ maxLength: 90, size: 'max' }),
      modelled: fc.constantFrom(0, 0, 7, 100_003),
      start: fc.nat(),
      lengthBytes: fc.oneof(fc.integer({ min: 1, max: 90 }), fc.integer({ min: 1, max: 200_000 })),
      anyFive: fc.shuffledSubarray([0, 1, 2, 3, 4, 5, 6, 7], { minLength: 5, maxLength: 5 }),
    });
    const property = fc.property(cases, ({ bytes, modelled, start, lengthBytes, anyFive }) => {
      const body = { sizeBytes: Math.max(1, bytes.length + modelled), bytes };
      const block = { id: 'b', partition: 0, sizeBytes: body.sizeBytes, checksum: 0 };
      const range = { startBytes: start % body.sizeBytes, lengthBytes };
      const { stripe, shards } = atOnce(encode(codeOf(5, 3), body));
      expect(shards.every((shard) => shard.bytes.length <= shard.sizeBytes)).toBe(true);
      for (const positions of [positionsIn(block, stripe, range), anyFive]) {
        const given = new Map(positions.map((at) => [at, shards[at]?.bytes ?? new Uint8Array()]));
        expect(atOnce(decode(block, stripe, given, range))).toEqual(part(body, range));
      }
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });

  it('is coded in short turns, however many blocks wait', () => {
    const due: TimerHandler[] = [];
    const coding = new Stepwise({ after: (_ms, handler) => due.push(handler), cancel: () => {} });
    const body = { sizeBytes: 2 * MAX_TURN_BYTES, bytes: new Uint8Array(2 * MAX_TURN_BYTES) };
    let turnBytes = 0;
    function* counted(): Steps<void> {
      for (const bytes of encode(codeOf(8, 3), body)) {
        turnBytes += bytes;
        yield bytes;
      }
    }
    const done: number[] = [];
    const jobs = [0, 1, 2].map((job) => coding.run(counted(), () => done.push(job)));
    jobs[1]?.cancel();
    expect(done).toEqual([]);
    for (const handler of due) {
      expect(turnBytes).toBeLessThanOrEqual(1.25 * MAX_TURN_BYTES);
      turnBytes = 0;
      handler.onTimer(0);
    }
    expect(done).toEqual([0, 2]);
  });
});
