import { expect, it } from 'vitest';
import { bytesOf, DiskScript, stage } from '../testdata/fault-stage.ts';

it('short-reads: a read comes in pieces, each with an access of its own, and is whole in the end', () => {
  const { kernel, host, world, effects } = stage({
    kind: 'short-reads',
    target: 'data-1',
    atMs: 100,
    durationMs: 1_000,
    rate: 1,
  });
  const script = new DiskScript(host());
  script.write('a', [1, 2, 3]);
  const busyMs = (untilMs: number) => {
    const before = world.node('data-1').disk.gauge.read(kernel.nowMs).busyMs;
    script.read('a', 3);
    kernel.run(untilMs);
    return world.node('data-1').disk.gauge.read(kernel.nowMs).busyMs - before;
  };
  kernel.run(50);
  const whole = busyMs(100);
  kernel.run(110);
  const pieces = busyMs(1_000) / whole;
  expect(pieces).toBeGreaterThan(1.5);
  expect(pieces).toBeLessThan(4.1);
  const read = script.results.filter((result) => result.ok && result.bytes !== undefined).map(bytesOf);
  expect(read).toEqual([
    [1, 2, 3],
    [1, 2, 3],
  ]);
  expect(effects()).toBe(1);
});
