import { describe, expect, it } from 'vitest';
import { cluster } from '../testdata/small-cluster.ts';

describe('faults take effect, say so, and end', () => {
  it('crash: the process is gone, then back in its next incarnation', () => {
    const { world, kernel, injector, beats } = cluster([
      { kind: 'crash', target: 'data-1', atMs: 100, durationMs: 50 },
    ]);
    kernel.run(120);
    expect(world.node('data-1').state).toBe('down');
    kernel.run(200);
    expect(world.node('data-1').state).toBe('up');
    expect(world.node('data-1').incarnation).toBe(2);
    expect(injector.windows()).toEqual([
      {
        kind: 'crash',
        line: 'crash data-1 at 100 ms for 50 ms',
        targets: ['data-1'],
        startMs: 100,
        endMs: 150,
        effects: 1,
      },
    ]);
    expect(beats('data-1').failures).toContain('refused');
    expect(beats('data-1').failures).not.toContain('timeout');
  });

  it('crash of the machine: silence instead of refusals', () => {
    const { kernel, injector, beats } = cluster([{ kind: 'crash', target: 'data-1', atMs: 100, mode: 'machine' }]);
    kernel.run(200);
    expect(injector.windows()[0]).toMatchObject({
      line: 'crash the machine of data-1 at 100 ms',
      endMs: null,
      effects: 1,
    });
    expect(beats('data-1').failures).toContain('timeout');
    expect(beats('data-1').failures).not.toContain('refused');
  });

  it('a crash of what is down already counts, but its end restarts nothing of others', () => {
    const { world, kernel, injector } = cluster([
      { kind: 'crash', target: 'data-1', atMs: 100, durationMs: 100 },
      { kind: 'crash', target: 'data-1', atMs: 120, durationMs: 10 },
    ]);
    kernel.run(150);
    expect(world.node('data-1').state).toBe('down');
    kernel.run(300);
    expect(injector.windows().map(({ effects }) => effects)).toEqual([1, 1]);
    expect(world.node('data-1').incarnation).toBe(2);
  });

  it('the end of a crash does not restart what has been restarted and crashed again since', () => {
    const { world, kernel } = cluster([
      { kind: 'crash', target: 'data-1', atMs: 100, durationMs: 100 },
      { kind: 'crash', target: 'data-1', atMs: 130, durationMs: 200 },
    ]);
    kernel.run(120);
    world.restart('data-1');
    kernel.run(250);
    expect(world.node('data-1').state).toBe('down');
    kernel.run(400);
    expect(world.node('data-1').incarnation).toBe(3);
  });

  it('pause: stands still, then goes on in the same incarnation', () => {
    const { world, kernel, injector } = cluster([{ kind: 'pause', target: 'data-1', atMs: 100, durationMs: 20 }]);
    kernel.run(110);
    expect(world.node('data-1').state).toBe('paused');
    kernel.run(130);
    expect(world.node('data-1').state).toBe('up');
    expect(world.node('data-1').incarnation).toBe(1);
    expect(injector.windows()[0]).toMatchObject({ line: 'pause data-1 at 100 ms for 20 ms', effects: 1 });
  });

  it('slow disk: every operation takes so many times longer, and is counted', () => {
    const { world, kernel, injector, beats } = cluster([
      { kind: 'slow-disk', target: 'data-1', factor: 10, atMs: 500, durationMs: 500 },
    ]);
    const readsMs = (untilMs: number): number => {
      const before = world.node('data-1').gauges().disk;
      kernel.run(untilMs);
      const after = world.node('data-1').gauges().disk;
      return (after.busyMs - before.busyMs) / (after.completed - before.completed);
    };
    const healthyMs = readsMs(500);
    expect(readsMs(1000) / healthyMs).toBeCloseTo(10, 0);
    expect(readsMs(1500) / healthyMs).toBeCloseTo(1, 0);
    const [window] = injector.windows();
    expect(window?.line).toBe('slow disk × 10 on data-1 at 500 ms for 500 ms');
    // One read for each beat of this node in half a second, and none of any other node.
    expect(window?.effects).toBeGreaterThan(80);
    expect(window?.effects).toBeLessThan(120);
    expect(beats('data-1').replies).toBeGreaterThan(250);
  });

  it('slow disk: of two faults at once the worse counts', () => {
    const { world, kernel } = cluster([
      { kind: 'slow-disk', target: 'data-1', factor: 4, atMs: 500, durationMs: 500 },
      { kind: 'slow-disk', target: 'data-1', factor: 10, atMs: 500, durationMs: 500 },
      { kind: 'slow-disk', target: 'data-1', factor: 5, atMs: 500, durationMs: 500 },
    ]);
    const busyMs = (untilMs: number): number => {
      const before = world.node('data-1').gauges().disk;
      kernel.run(untilMs);
      const after = world.node('data-1').gauges().disk;
      return (after.busyMs - before.busyMs) / (after.completed - before.completed);
    };
    const healthyMs = busyMs(500);
    expect(busyMs(1000) / healthyMs).toBeCloseTo(10, 0);
  });

  it('slow CPU: all work takes so many times longer, and is counted', () => {
    const { world, kernel, injector } = cluster([
      { kind: 'slow-cpu', target: 'data-1', factor: 5, atMs: 1000, durationMs: 1000 },
    ]);
    kernel.run(1000);
    const before = world.node('data-1').gauges().cpu.busyMs;
    kernel.run(2000);
    const during = world.node('data-1').gauges().cpu.busyMs - before;
    kernel.run(3000);
    const after = world.node('data-1').gauges().cpu.busyMs - before - during;
    expect(during / before).toBeGreaterThan(4);
    expect(after / before).toBeLessThan(1.4);
    expect(injector.windows()[0]?.effects).toBeGreaterThan(150);
  });

  it('partition: two groups cannot reach each other, but reach the rest', () => {
    const { kernel, injector, beats, world } = cluster([
      { kind: 'partition', target: 'data-1', other: ['beat-1'], atMs: 100, durationMs: 100 },
    ]);
    kernel.run(100);
    const before = beats('data-1').replies;
    const others = beats('data-2').replies;
    kernel.run(200);
    expect(beats('data-1').replies - before).toBeLessThan(3);
    expect(beats('data-2').replies - others).toBeGreaterThan(10);
    expect(injector.windows()[0]?.line).toBe('partition between data-1 and beat-1 at 100 ms for 100 ms');
    expect(injector.windows()[0]?.effects).toBe(world.messages().dropped.partition);
    kernel.run(300);
    expect(beats('data-1').replies - before).toBeGreaterThan(10);
  });

  it('isolate: a group reaches only itself', () => {
    const { kernel, injector, beats, world } = cluster([
      { kind: 'isolate', target: ['data-1', 'beat-1'], atMs: 100, durationMs: 100 },
    ]);
    kernel.run(100);
    const inside = beats('data-1').replies;
    const outside = beats('data-2').replies;
    kernel.run(200);
    expect(beats('data-1').replies - inside).toBeGreaterThan(10);
    expect(beats('data-2').replies - outside).toBeLessThan(3);
    expect(injector.windows()[0]?.effects).toBe(world.messages().dropped.partition);
  });

  it('packet loss: the stated share of what the targets send and receive', () => {
    const { kernel, injector, beats, world } = cluster([{ kind: 'packet-loss', target: 'data-1', rate: 0.2, atMs: 0 }]);
    kernel.run(5000);
    const { replies, failures } = beats('data-1');
    // A beat is answered if neither it nor its answer is lost.
    expect(replies / (replies + failures.length)).toBeCloseTo(0.64, 1);
    expect(beats('data-2').failures).toEqual([]);
    expect(injector.windows()[0]?.effects).toBe(world.messages().dropped.loss);
    expect(injector.windows()[0]?.line).toBe('loss of 20 % of messages on data-1 at 0 s');
  });

  it('a fault that touches nothing reports 0 effects', () => {
    const { kernel, injector } = cluster([
      { kind: 'slow-disk', target: 'idle-1', factor: 2, atMs: 10, durationMs: 10 },
    ]);
    kernel.run(100);
    expect(injector.windows()[0]?.effects).toBe(0);
  });

  it('a fault beyond the end of the run is not injected', () => {
    const { kernel, injector } = cluster([{ kind: 'pause', target: 'role:data', atMs: 300_000 }]);
    kernel.run(100);
    expect(injector.windows()).toEqual([]);
    expect(injector.notInjected()).toEqual(['pause role:data at 5 min']);
  });
});
