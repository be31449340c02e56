import { expect, it } from 'vitest';
import { DiskScript, stage } from '../testdata/fault-stage.ts';

it('drifting-space: free space varies, sometimes down to zero, and is restored at the end', () => {
  const { kernel, host, world, effects } = stage({
    kind: 'drifting-space',
    target: 'data-1',
    atMs: 100,
    durationMs: 1_000,
    everyMs: 10,
  });
  new DiskScript(host()).write('a', [1, 2, 3]);
  const { disk } = world.node('data-1');
  const free: number[] = [];
  for (let ms = 105; ms < 1_100; ms += 10) {
    kernel.run(ms);
    free.push(disk.capacityBytes - disk.usedBytes - disk.foreignBytes);
  }
  expect(new Set(free).size).toBeGreaterThan(50);
  expect(free).toContain(0);
  expect(free).toContain(disk.capacityBytes - disk.usedBytes);
  kernel.run(1_200);
  expect(disk.foreignBytes).toBe(0);
  expect(effects()).toBe(100);
});
