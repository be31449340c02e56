import { describe, expect, it } from 'vitest';
import { contender, type Recorder, Restless, recorded } from '../testdata/players.ts';
import { type EventHandler, Kernel } from './kernel.ts';

describe('run', () => {
  it('stops after the current event and goes on later', () => {
    const { kernel, recorder } = recorded();
    kernel.schedule(1, recorder, 1, () => kernel.stop());
    kernel.schedule(1, recorder, 2, undefined);
    kernel.run(5);
    expect([recorder.ops, kernel.nowMs]).toEqual([[1], 1]);
    kernel.run(5);
    expect([recorder.ops, kernel.nowMs]).toEqual([[1, 2], 5]);
  });

  it('without an end runs all events and stays at the time of the last', () => {
    const { kernel, recorder } = recorded();
    kernel.schedule(7, recorder, 1, undefined);
    kernel.run(Number.POSITIVE_INFINITY);
    expect([recorder.ops, kernel.nowMs]).toEqual([[1], 7]);
  });

  it('leaves the kernel usable when a handler throws', () => {
    const { kernel, recorder } = recorded();
    const bad: EventHandler = {
      onEvent: () => {
        throw new Error('bad handler');
      },
    };
    kernel.schedule(1, bad, 0, undefined);
    kernel.schedule(2, recorder, 1, undefined);
    expect(() => kernel.run(5)).toThrow('bad handler');
    kernel.run(5);
    expect(recorder.runs).toEqual([{ at: 2, op: 1 }]);
  });

  it('refuses to be called from an event, and an end that is no number', () => {
    const { kernel, recorder } = recorded();
    kernel.schedule(1, recorder, 0, () => kernel.run(2));
    expect(() => kernel.run(5)).toThrow('within an event');
    expect(() => kernel.run(Number.NaN)).toThrow('found NaN');
  });

  it('takes events scheduled before a far one that it has already looked at', () => {
    const { kernel, recorder } = recorded();
    for (let i = 0; i < 200; i++) kernel.schedule(1e6 + i, recorder, 9, undefined);
    kernel.run(10);
    for (let i = 0; i < 200; i++) kernel.schedule(200 - i, recorder, 1, undefined);
    kernel.run(1e5);
    expect(recorder.runs.map((run) => run.at)).toEqual(Array.from({ length: 200 }, (_, i) => 11 + i));
  });
});

describe('runUntil', () => {
  it('ends at the event that makes the condition hold, or at the limit', () => {
    const { kernel, recorder } = recorded();
    for (let i = 1; i <= 5; i++) kernel.schedule(i, recorder, i, undefined);
    expect(kernel.runUntil(() => recorder.ops.length === 2, 100)).toBe(true);
    expect(kernel.nowMs).toBe(2);
    expect(kernel.runUntil(() => recorder.ops.length === 9, 4.5)).toBe(false);
    expect([kernel.nowMs, recorder.ops.length]).toEqual([4.5, 4]);
    expect(kernel.runUntil(() => true, 100)).toBe(true);
    expect(kernel.nowMs).toBe(4.5);
  });
});

describe('observe', () => {
  it('ticks from the moment it is set, before what happens at that time, and to the end of the run', () => {
    const { kernel, recorder } = recorded();
    const seen: [number, number][] = [];
    kernel.run(1);
    kernel.observe({ everyMs: 2, onTick: (nowMs) => seen.push([nowMs, kernel.eventCount]) });
    kernel.schedule(2, recorder, 1, undefined);
    kernel.run(4);
    kernel.run(7);
    kernel.observe(undefined);
    kernel.run(20);
    expect(seen).toEqual([
      [1, 0],
      [3, 0],
      [5, 1],
      [7, 1],
    ]);
  });

  it('changes neither events nor fingerprint', () => {
    const outcome = (observed: boolean) => {
      const kernel = new Kernel('observed');
      if (observed) kernel.observe({ everyMs: 0.7, onTick: () => undefined });
      const restless = new Restless(contender(kernel), 10, 500);
      kernel.run(1000);
      return [restless.runs, kernel.fingerprint()];
    };
    expect(outcome(true)).toEqual(outcome(false));
  });

  it('does not let the observer schedule', () => {
    const { kernel, recorder } = recorded();
    kernel.observe({ everyMs: 1, onTick: () => kernel.schedule(1, recorder, 0, undefined) });
    expect(() => kernel.run(5)).toThrow('may only read');
    expect(() => kernel.observe({ everyMs: 0, onTick: () => undefined })).toThrow('found 0');
  });
});

describe('stream', () => {
  it('is one object per name, independent of other streams', () => {
    const alone = new Kernel('s').stream('a');
    const kernel = new Kernel('s');
    const beside = kernel.stream('a');
    kernel.stream('b').next();
    expect(kernel.stream('a')).toBe(beside);
    expect(beside.next()).toBe(alone.next());
    expect(new Kernel('t').stream('a').next()).not.toBe(new Kernel('s').stream('a').next());
  });
});

describe('fingerprint', () => {
  function fingerprintAfter(change: (kernel: Kernel, recorder: Recorder) => void): string {
    const { kernel, recorder } = recorded();
    kernel.schedule(1, recorder, 1, undefined);
    kernel.stream('a').next();
    change(kernel, recorder);
    kernel.run(10);
    return kernel.fingerprint();
  }
  const plain = fingerprintAfter(() => undefined);

  it('is equal for equal runs on any machine, however often it is read', () => {
    expect(fingerprintAfter((kernel) => kernel.fingerprint())).toBe(plain);
    expect(fingerprintAfter((kernel) => kernel.run(5))).toBe(plain);
    expect(plain).toMatchInlineSnapshot(`"dec8a050deb0377e"`);
  });

  it('does not depend on the order in which streams were first asked for', () => {
    const ask = (names: string[]) => fingerprintAfter((kernel) => names.map((name) => kernel.stream(name)));
    expect(ask(['x', 'y'])).toBe(ask(['y', 'x']));
  });

  it('changes with any event, its time or op, a cancel, a draw, a stream, a value mixed in', () => {
    const all = [
      plain,
      fingerprintAfter((kernel, recorder) => kernel.schedule(2, recorder, 1, undefined)),
      fingerprintAfter((kernel, recorder) => kernel.schedule(2, recorder, 2, undefined)),
      fingerprintAfter((kernel, recorder) => kernel.schedule(2.0000000000000004, recorder, 2, undefined)),
      fingerprintAfter((kernel, recorder) => kernel.cancel(kernel.schedule(2, recorder, 2, undefined))),
      fingerprintAfter((kernel, recorder) => kernel.schedule(20, recorder, 2, undefined)),
      fingerprintAfter((kernel) => kernel.stream('a').next()),
      fingerprintAfter((kernel) => kernel.stream('b')),
      fingerprintAfter((kernel) => kernel.mix(1)),
      fingerprintAfter((kernel) => kernel.mix(2)),
    ];
    expect(new Set(all).size).toBe(all.length);
  });
});
