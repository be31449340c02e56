import { describe, expect, it } from 'vitest';
import { DiskScript, stage } from '../testdata/fault-stage.ts';

describe('crash', () => {
  it('may take some permanently, as a power loss does', () => {
    const ids = Array.from({ length: 60 }, (_, i) => `node-${i + 1}`);
    const { kernel, world, effects } = stage(
      { kind: 'crash', target: ids, mode: 'machine', lost: 0.25, atMs: 100, durationMs: 100 },
      ids,
    );
    kernel.run(150);
    expect(ids.filter((id) => world.node(id).running)).toEqual([]);
    kernel.run(300);
    const left = ids.filter((id) => world.node(id).running).length;
    expect(left).toBeGreaterThan(35);
    expect(left).toBeLessThan(55);
    expect(effects()).toBe(60);
  });

  it('takes the data with a machine that never comes back, and no other', () => {
    for (const { kept, ...fault } of [
      { mode: 'machine', kept: false },
      { mode: 'machine', durationMs: 100, kept: true },
      { mode: 'machine', durationMs: 100, lost: 1, kept: false },
      { kept: true },
    ]) {
      const { kernel, world, host } = stage({ kind: 'crash', target: 'data-1', atMs: 100, ...fault });
      new DiskScript(host()).write('log', [1, 2, 3]);
      kernel.run(150);
      expect(world.node('data-1').disk.usedBytes, JSON.stringify(fault)).toBe(kept ? 3 : 0);
    }
  });
});

describe('a fault on a node that is down', () => {
  const FAULTS = [
    { kind: 'crash', durationMs: 200 },
    { kind: 'crash', durationMs: 500, mode: 'machine' },
    { kind: 'crash', durationMs: 200, lost: 1 },
    { kind: 'crash' },
    { kind: 'crash', mode: 'machine' },
    { kind: 'wipe-disk', durationMs: 100 },
    { kind: 'wipe-disk', durationMs: 600 },
    { kind: 'wipe-disk' },
    { kind: 'rolling-restart', durationMs: 900, downMs: 400 },
  ];

  /** Plays faults that start 100 ms apart. */
  function outcome(...faults: ({ kind: string } | undefined)[]) {
    const script = faults.flatMap((fault, at) => (fault ? { ...fault, target: 'data-1', atMs: 100 * (at + 1) } : []));
    const { kernel, world, host } = stage(script);
    const node = world.node('data-1');
    new DiskScript(host()).write('log', [1, 2, 3]);
    kernel.run(201);
    const upMs = kernel.runUntil(() => node.state === 'up', 5_000) ? kernel.nowMs : Infinity;
    return { upMs, bytes: node.disk.usedBytes, isSilent: !node.machineUp };
  }

  it.each(FAULTS)('after %j counts with the latest end and the worst damage', (first) => {
    for (const second of FAULTS) {
      const alone = [outcome(first), outcome(undefined, second)];
      expect(outcome(first, second), JSON.stringify(second)).toEqual({
        upMs: Math.max(...alone.map(({ upMs }) => upMs)),
        bytes: Math.min(...alone.map(({ bytes }) => bytes)),
        isSilent: alone.some(({ isSilent }) => isSilent),
      });
    }
  });

  it.each([
    [{ kind: 'crash', durationMs: 200 }, { kind: 'pause', durationMs: 500 }, 700],
    [{ kind: 'crash', durationMs: 500 }, { kind: 'pause', durationMs: 100 }, 600],
    [{ kind: 'pause', durationMs: 500 }, { kind: 'crash', durationMs: 100 }, 600],
    [{ kind: 'pause' }, { kind: 'replace-machine', durationMs: 100 }, 300],
    [{ kind: 'pause', durationMs: 200 }, { kind: 'pause', durationMs: 500 }, 700],
    [{ kind: 'crash', mode: 'machine' }, { kind: 'replace-machine', durationMs: 100 }, 300],
    [{ kind: 'crash', durationMs: 500 }, { kind: 'replace-machine', durationMs: 100 }, 600],
  ])('%j and %j end at %d ms', (first, second, upMs) => {
    expect(outcome(first, second).upMs).toBe(upMs);
  });
});

describe('restart-storm', () => {
  it('crashes repeatedly, and leaves the node running', () => {
    const { kernel, world, effects } = stage({
      kind: 'restart-storm',
      target: 'data-1',
      atMs: 100,
      durationMs: 1_000,
      upMs: 20,
      downMs: 5,
    });
    kernel.run(3_000);
    expect(world.node('data-1').state).toBe('up');
    expect(effects()).toBeGreaterThan(20);
    expect(effects()).toBeLessThan(70);
    expect(world.node('data-1').incarnation).toBe(effects() + 1);
  });
});

describe('rolling-restart', () => {
  it('restarts each once, one at a time', () => {
    const ids = ['node-1', 'node-2', 'node-3', 'node-4'];
    const { kernel, world, effects } = stage(
      { kind: 'rolling-restart', target: ids, atMs: 100, durationMs: 400, downMs: 60 },
      ids,
    );
    const away: string[] = [];
    for (let atMs = 130; atMs < 700; atMs += 50) {
      kernel.run(atMs);
      away.push(ids.filter((id) => !world.node(id).running).join());
    }
    expect(away).toEqual(['node-1', '', 'node-2', '', 'node-3', '', 'node-4', '', '', '', '', '']);
    expect(ids.map((id) => world.node(id).incarnation)).toEqual([2, 2, 2, 2]);
    expect(effects()).toBe(4);
  });

  it('leaves no node down when it ends, and stops none afterwards', () => {
    const { kernel, world } = stage({
      kind: 'rolling-restart',
      target: 'data-1',
      atMs: 100,
      durationMs: 50,
      downMs: 200,
    });
    kernel.run(140);
    expect(world.node('data-1').running).toBe(false);
    for (const atMs of [160, 310, 500]) {
      kernel.run(atMs);
      expect(world.node('data-1').running).toBe(true);
    }
  });
});
