import { describe, expect, it } from 'vitest';
import { pair } from './testdata/pair.ts';
import { instantNetwork } from './testdata/simulator.ts';

describe('a machine that loses power', () => {
  it('is silent: open and new calls time out, and no exchange is aborted', () => {
    const { world, kernel, a, b } = pair({ answer: false });
    a.host.network.call('b-1', { kind: 'q' }, 50, a, 1);
    b.host.network.call('a-1', { kind: 'q' }, 50, b, 2);
    kernel.run(5);
    expect(world.crash('b-1', { mode: 'machine' })).toBe(true);
    a.host.network.call('b-1', { kind: 'q' }, 50, a, 3);
    kernel.run(200);
    expect(a.failures).toEqual(['1 timeout', '3 timeout']);
    expect(a.exchanges[0]?.aborted).toBe(false);
    expect(world.messages().dropped['machine-down']).toBeGreaterThan(0);
    expect(world.crash('b-1', { mode: 'machine' }), 'nothing left to crash').toBe(false);
  });

  it('makes every call time out at its deadline, to the moment', () => {
    const timeouts = [0, 0.3, 1, 1.5, 2, 37.3, 1000, 1023.9, 100_000];
    const { world, kernel, a } = pair();
    world.crash('b-1', { mode: 'machine' });
    kernel.run(7.7);
    const times: number[] = [];
    const handler = { onReply: () => {}, onCallFailed: () => times.push(a.host.clock.nowMs()) };
    for (const timeoutMs of timeouts) a.host.network.call('b-1', { kind: 'q' }, timeoutMs, handler, 0);
    kernel.run(1e6);
    expect(times).toEqual(timeouts.map((timeoutMs) => 7.7 + timeoutMs));
  });

  it('sends no answer through an exchange that is still held', () => {
    const { world, kernel, a, b } = pair({ answer: false });
    a.host.network.call('b-1', { kind: 'q' }, 50, a, 1);
    kernel.run(5);
    world.crash('b-1', { mode: 'machine' });
    b.exchanges[0]?.reply({ kind: 'from the grave' });
    kernel.run(100);
    expect(a.replies).toEqual([]);
    expect(a.failures).toEqual(['1 timeout']);
  });

  it('gets no cancels, even after a new process has started', () => {
    const { world, kernel, a, b } = pair({ answer: false });
    const call = a.host.network.call('b-1', { kind: 'q' }, 500, a, 1);
    kernel.run(5);
    const exchange = b.exchanges[0];
    let reported = 0;
    exchange?.onAbort({ onAborted: () => reported++ });
    world.crash('b-1', { mode: 'machine' });
    world.restart('b-1');
    a.host.network.cancel(call);
    kernel.run(100);
    expect({ reported, aborted: exchange?.aborted }).toEqual({ reported: 0, aborted: false });
  });

  it('starts a fresh process on its old disk', () => {
    const { world, kernel, b } = pair();
    b.host.disk.append('log', Uint8Array.of(1, 2), 2, b, 1);
    b.host.disk.sync('log', b, 2);
    kernel.run(20);
    world.crash('b-1', { mode: 'machine' });
    expect(world.node('b-1').state).toBe('down');
    expect(world.restart('b-1')).toBe(true);
    expect(world.restart('b-1'), 'it runs already').toBe(false);
    expect(b.host.incarnation).toBe(2);
    expect(b.host.disk.usedBytes).toBe(2);
  });
});

describe('a stopped process', () => {
  it('misses nothing: all that reached it happens when it goes on, in order', () => {
    const { world, kernel, a, b } = pair({ answer: false });
    b.host.timers.after(10, b, 1);
    b.host.disk.append('log', Uint8Array.of(1), 1, b, 2);
    expect(world.pause('b-1')).toBe(true);
    expect(world.pause('b-1'), 'it is stopped already').toBe(false);
    kernel.run(20);
    a.host.network.send('b-1', { kind: 'm' });
    kernel.run(100);
    expect(b.log).toEqual([]);
    expect(world.node('b-1').state).toBe('paused');
    expect(world.resume('b-1')).toBe(true);
    kernel.run(101);
    expect(b.log.slice(0, 2)).toEqual(['disk 2 at 100', 'timer 1 at 100']);
    expect(b.arrivals).toHaveLength(1);
    expect(b.arrivals[0]).toBeGreaterThanOrEqual(100);
    expect(world.resume('b-1')).toBe(false);
  });

  it('goes on with the work in hand for the rest of its time', () => {
    const { world, kernel, a, b } = pair({ network: instantNetwork, cpuMs: 10 });
    a.host.network.send('b-1', { kind: 'm' });
    kernel.run(4);
    world.pause('b-1');
    kernel.run(50);
    world.resume('b-1');
    kernel.run(100);
    // 4 ms before the pause, 6 ms after it; and a second one, of which the pause takes a part only.
    expect(b.arrivals).toEqual([56]);
    a.host.network.send('b-1', { kind: 'm' });
    kernel.run(102);
    world.pause('b-1');
    kernel.run(105);
    world.resume('b-1');
    kernel.run(200);
    expect(b.arrivals).toEqual([56, 113]);
  });

  it('gets a reply that came in time, not the timeout that passed meanwhile', () => {
    const { world, kernel, a } = pair();
    a.host.network.call('b-1', { kind: 'q' }, 50, a, 1);
    world.pause('a-1');
    kernel.run(500);
    world.resume('a-1');
    kernel.run(600);
    expect(a.replies).toEqual(['1 re:q']);
    expect(a.failures).toEqual([]);
  });

  it('can cancel a timer that was due while it stood still', () => {
    const { world, kernel, b } = pair();
    const second = b.host.timers.after(6, b, 2);
    b.host.timers.after(5, { onTimer: () => b.host.timers.cancel(second) }, 1);
    world.pause('b-1');
    kernel.run(50);
    world.resume('b-1');
    kernel.run(100);
    expect(b.log).toEqual([]);
  });

  it('can be crashed: callers are refused, nothing of it happens', () => {
    const { world, kernel, a, b } = pair();
    world.pause('b-1');
    b.host.timers.after(1, b, 1);
    a.host.network.call('b-1', { kind: 'q' }, 500, a, 1);
    kernel.run(20);
    world.crash('b-1', { mode: 'process' });
    kernel.run(40);
    expect(a.failures).toEqual(['1 refused']);
    expect(b.log).toEqual([]);
    world.restart('b-1');
    expect(world.node('b-1').state).toBe('up');
  });
});
