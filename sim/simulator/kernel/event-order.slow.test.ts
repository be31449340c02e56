import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { contender, DELAYS, expectSameAsHeap, oracle, Restless } from '../testdata/players.ts';
import { EventQueue } from './event-queue.ts';
import { EventRecord } from './event-records.ts';
import { HeapKernel } from './heap-kernel.ts';
import { type EventHandler, Kernel } from './kernel.ts';
import { SeededStream } from './random-stream.ts';

describe('the order of events', () => {
  it.each([1, 30, 1000, 20_000])('is that of a heap while %i events pend and their delays change shape', (pending) => {
    const kernel = new Kernel('restless');
    const actual = new Restless(contender(kernel), pending, 80_000);
    const heap = new HeapKernel();
    const expected = new Restless(oracle(heap), pending, 80_000);
    kernel.run(Number.POSITIVE_INFINITY);
    heap.run(Number.POSITIVE_INFINITY);
    const wrong = expected.runs.findIndex(({ at, op }, i) => actual.runs[i]?.at !== at || actual.runs[i]?.op !== op);
    expect({ wrong, events: actual.runs.length }).toEqual({ wrong: -1, events: expected.runs.length });
  });

  it('takes linear work for events that come before a dense calendar', () => {
    const random = new SeededStream('before', 'kernel.test');
    const queue = new EventQueue();
    let looks = 0;
    const push = (timeMs: number) => {
      const get = () => {
        looks++;
        return timeMs;
      };
      queue.push(Object.defineProperty(new EventRecord(0), 'timeMs', { get }));
    };
    for (let i = 0; i < 3_000; i++) push(1_000 + random.next());
    queue.sweep(() => false);
    for (let i = 0; i < 3_000; i++) push(1_000 * random.next());
    expect(looks / queue.size).toBeLessThan(300);
    const times = Array.from({ length: queue.size }, () => queue.popUntil(2_000)?.timeMs ?? 0);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
  });

  it('is that of a heap for 200,000 events scheduled at once and drained', () => {
    const random = new SeededStream('drain', 'kernel.test');
    const kernel = new Kernel('drain');
    const times: number[] = [];
    const note: EventHandler = { onEvent: () => times.push(kernel.nowMs) };
    const delays = Array.from({ length: 200_000 }, () => Math.exp(20 * random.next()));
    for (const delay of delays) kernel.schedule(delay, note, 0, undefined);
    kernel.run(Number.POSITIVE_INFINITY);
    expect(times).toEqual(delays.sort((a, b) => a - b));
  });

  it('holds for many events whose times differ only in the last bit', () => {
    for (let ms = 1_000; ms < 1_100; ms += 0.37) {
      const kernel = new Kernel('last bit');
      const times: number[] = [];
      const note: EventHandler = { onEvent: () => times.push(kernel.nowMs) };
      const later = ms * (1 + Number.EPSILON);
      for (let i = 0; i < 400; i++) kernel.schedule(i % 2 === 0 ? later : ms, note, 0, undefined);
      kernel.run(Number.POSITIVE_INFINITY);
      expect(times).toEqual([...Array<number>(200).fill(ms), ...Array<number>(200).fill(later)]);
    }
  });

  for (const [shape, delay] of Object.entries(DELAYS)) {
    it(`is that of a binary heap of objects: ${shape} delays, cancels, timeouts`, async () => {
      const step = fc.record({
        delays: fc.array(delay, { maxLength: 6 }),
        timeouts: fc.array(fc.constantFrom(0, 1, 2, 50, 1000), { maxLength: 2 }),
        cancels: fc.array(fc.nat(), { maxLength: 3 }),
      });
      await fc.assert(fc.property(fc.array(step, { minLength: 1, maxLength: 60 }), expectSameAsHeap), {
        seed: 1,
        numRuns: 100,
      });
    });
  }
});
