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

  it('does not restart a machine that was destroyed meanwhile', () => {
    const { kernel, world } = stage({ kind: 'crash', target: 'data-1', atMs: 100, durationMs: 100 });
    kernel.run(150);
    expect([world.destroy('data-1'), world.destroy('data-1')]).toEqual([true, false]);
    kernel.run(300);
    expect(world.node('data-1').state).toBe('down');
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
