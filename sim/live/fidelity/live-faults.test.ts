import { expect, it, vi } from 'vitest';
import { playFault } from './live-faults.ts';

const clock = vi.hoisted(() => ({ nowMs: 0 }));
vi.mock('./protocol.ts', () => ({ machineMs: () => clock.nowMs }));
vi.mock('node:timers/promises', () => ({
  setTimeout: async (ms: number) => {
    clock.nowMs += ms > 1 ? ms - 1 : ms;
  },
}));

it('a fault neither starts nor ends before its time, although timers fire early', async () => {
  const times: number[] = [];
  const note = () => times.push(clock.nowMs);
  const cluster = { stateOf: () => 'up', pause: note, resume: note };
  const fault = { spec: { kind: 'pause', atMs: 3_000, durationMs: 500 }, simulated: { targets: ['data-1'] } };
  await playFault(cluster as never, fault as never, 100, 10_000);
  expect(times).toEqual([3_100, 3_600]);
});
