import { describe, expect, it } from 'vitest';
import { stage } from '../testdata/fault-stage.ts';

describe('faults of clocks', () => {
  it('clock-jump: the wall clock is off, the monotonic one is not', () => {
    const { kernel, host } = stage({ kind: 'clock-jump', target: 'data-1', atMs: 100, durationMs: 100, byMs: -5_000 });
    const offset = () => host().clock.wallMs() - host('peer-1').clock.wallMs();
    kernel.run(150);
    expect(offset()).toBe(-5_000);
    expect(host().clock.nowMs()).toBe(150);
    kernel.run(250);
    expect(offset()).toBe(0);
  });

  it('clock-drift: time, timers and timeouts run at the rate, and what was gained stays', () => {
    const { kernel, host, world } = stage({
      kind: 'clock-drift',
      target: 'data-1',
      atMs: 100,
      durationMs: 100,
      rate: 2,
    });
    kernel.run(150);
    expect(host().clock.nowMs()).toBe(200);
    let firedAtMs = 0;
    host().timers.after(20, { onTimer: () => (firedAtMs = kernel.nowMs) }, 0);
    let failedAtMs = 0;
    world.crash('peer-1', { mode: 'machine' });
    const onCallFailed = () => (failedAtMs = kernel.nowMs);
    host().network.call('peer-1', { kind: 'hello' }, 30, { onReply: () => {}, onCallFailed }, 0);
    kernel.run(300);
    expect(firedAtMs).toBe(160);
    expect(failedAtMs).toBe(165);
    expect(host().clock.nowMs(), '100 + 100 × 2 + 100').toBe(400);
  });

  it('clock-drift: what the clock showed is known in true time, through all changes of its rate', () => {
    const { kernel, host, world } = stage({
      kind: 'clock-drift',
      target: 'data-1',
      atMs: 100,
      durationMs: 100,
      rate: 2,
    });
    const shown = [50, 120, 180, 250].map((trueMs) => {
      kernel.run(trueMs);
      return host().clock.nowMs();
    });
    expect(shown.map((localMs) => world.node('data-1').drift?.trueMs(localMs))).toEqual([50, 120, 180, 250]);
  });

  it('clock-drift: a timer never fires before the clock shows its time', () => {
    for (const rate of [0.96, 1.04]) {
      const { kernel, host } = stage({ kind: 'clock-drift', target: 'data-1', atMs: 100, rate });
      kernel.run(200);
      const { clock, timers } = host();
      let early = 0;
      for (let i = 0; i < 1_000; i++) {
        const untilMs = clock.nowMs() + i * 0.123_456_789 + 1e-12;
        timers.after(untilMs - clock.nowMs(), { onTimer: () => (early += Number(clock.nowMs() < untilMs)) }, 0);
      }
      kernel.run(1_000);
      expect(early).toBe(0);
    }
  });

  it('clock-drift: a deadline is on the clock of the server', () => {
    const { kernel, host, requests } = stage({ kind: 'clock-drift', target: 'data-1', atMs: 100, rate: 0.5 });
    kernel.run(200);
    host('peer-1').network.call('data-1', { kind: 'hello' }, 40, { onReply: () => {}, onCallFailed: () => {} }, 0);
    kernel.run(220);
    expect(requests()).toEqual([{ deadlineMs: 170 }]);
  });
});
