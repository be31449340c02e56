import { describe, expect, it } from 'vitest';
import { collectGarbage, recorded } from '../testdata/players.ts';

describe('schedule', () => {
  it('passes op and argument and sets the time', () => {
    const { kernel, recorder } = recorded();
    kernel.schedule(3, recorder, 7, 'seven');
    kernel.scheduleAt(2, recorder, 8, 'eight');
    kernel.run(10);
    expect(recorder.runs).toEqual([
      { at: 2, op: 8 },
      { at: 3, op: 7 },
    ]);
    expect(recorder.args).toEqual(['eight', 'seven']);
    expect(kernel.nowMs).toBe(10);
    expect(kernel.eventCount).toBe(2);
  });

  it.each([Number.NaN, -1, Number.POSITIVE_INFINITY])('refuses the delay %s by name', (delay) => {
    const { kernel, recorder } = recorded();
    expect(() => kernel.schedule(delay, recorder, 0, undefined)).toThrow(RangeError);
    expect(() => kernel.schedule(delay, recorder, 0, undefined)).toThrow(`found ${delay}`);
    expect(() => kernel.timeout(delay, recorder, 0, undefined)).toThrow(`found ${delay}`);
    expect(kernel.pendingCount).toBe(0);
  });

  it('refuses a time that has passed', () => {
    const { kernel, recorder } = recorded();
    kernel.run(5);
    expect(() => kernel.scheduleAt(4.9, recorder, 0, undefined)).toThrow('found 4.9');
  });

  it('refuses an op that is no 32-bit integer', () => {
    const { kernel, recorder } = recorded();
    expect(() => kernel.schedule(1, recorder, 2147483648, undefined)).toThrow('found 2147483648');
    expect(() => kernel.schedule(1, recorder, 0.5, undefined)).toThrow('found 0.5');
    kernel.schedule(1, recorder, -2147483648, undefined);
    kernel.run(1);
    expect(recorder.ops).toEqual([-2147483648]);
  });

  it('runs what an event schedules for now after all that is due now, in the same run', () => {
    const { kernel, recorder } = recorded();
    kernel.schedule(1, recorder, 1, () => kernel.schedule(0, recorder, 3, undefined));
    kernel.schedule(1, recorder, 2, undefined);
    kernel.run(1);
    expect(recorder.ops).toEqual([1, 2, 3]);
  });

  it('keeps ties between timeouts and ordinary events in order of scheduling', () => {
    const { kernel, recorder } = recorded();
    for (let op = 0; op < 40; op++) {
      if (op % 3 === 0) kernel.timeout(5, recorder, op, undefined);
      else kernel.schedule(5, recorder, op, undefined);
    }
    kernel.run(5);
    expect(recorder.ops).toEqual(Array.from({ length: 40 }, (_, op) => op));
  });

  it('takes timeouts of more distinct delays than it keeps lists for', () => {
    const { kernel, recorder } = recorded();
    for (let op = 0; op < 50; op++) kernel.timeout(50 - op, recorder, op, undefined);
    kernel.run(25);
    for (let op = 50; op < 60; op++) kernel.timeout(100 + op, recorder, op, undefined);
    kernel.run(1000);
    expect(recorder.ops).toEqual([
      ...Array.from({ length: 50 }, (_, i) => 49 - i),
      ...Array.from({ length: 10 }, (_, i) => 50 + i),
    ]);
  });
});

describe('cancel', () => {
  it.each(['schedule', 'timeout'] as const)('cancels an event of %s, once', (way) => {
    const { kernel, recorder } = recorded();
    kernel[way](1, recorder, 1, undefined);
    const id = kernel[way](1, recorder, 2, undefined);
    kernel[way](1, recorder, 3, undefined);
    expect(kernel.cancel(id)).toBe(true);
    expect(kernel.cancel(id)).toBe(false);
    expect(kernel.pendingCount).toBe(2);
    kernel.run(1);
    expect(recorder.ops).toEqual([1, 3]);
  });

  it('does nothing for a stale id, though its slot is in use again, nor for 0', () => {
    const { kernel, recorder } = recorded();
    const stale = [kernel.schedule(1, recorder, 1, undefined), kernel.timeout(1, recorder, 2, undefined)];
    kernel.run(1);
    for (let op = 3; op < 10; op++) kernel.schedule(1, recorder, op, undefined);
    for (const id of [...stale, 0, -1, 0.5, Number.NaN, 1e300]) expect(kernel.cancel(id)).toBe(false);
    kernel.run(2);
    expect(recorder.ops).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]);
  });

  it.each(['schedule', 'timeout'] as const)('releases the argument that %s was given', async (way) => {
    const { kernel, recorder } = recorded();
    const references = [0, 1].map((which) => {
      const arg = { which };
      const id = kernel[way](which, recorder, which, arg);
      if (which === 1) kernel.cancel(id);
      return new WeakRef(arg);
    });
    kernel.run(0);
    recorder.args.length = 0;
    // A WeakRef holds until the current job ends.
    await new Promise((resolve) => setImmediate(resolve));
    collectGarbage();
    expect(references.map((reference) => reference.deref())).toEqual([undefined, undefined]);
  });

  it.each(['schedule', 'timeout'] as const)(
    'keeps no room for far timers that %s set and that were cancelled',
    (way) => {
      const { kernel, recorder } = recorded();
      for (let i = 0; i < 500; i++) kernel.schedule(i, recorder, 0, undefined);
      let highest = 0;
      for (let i = 0; i < 100_000; i++) {
        const id = kernel[way](1e9, recorder, 1, undefined);
        // The low 24 bits of an id are its slot.
        highest = Math.max(highest, id % 0x1000000);
        kernel.cancel(id);
      }
      expect(highest).toBeLessThan(2000);
      kernel.run(1e9);
      expect(kernel.eventCount).toBe(500);
    },
  );
});
