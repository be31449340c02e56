import { expect, it, onTestFinished, vi } from 'vitest';
import { playFault } from './live-faults.ts';
import { machineMs } from './protocol.ts';

it('a fault neither starts nor ends before its time, although timers fire early', async () => {
  // Against a clock at half speed, every timer is early.
  const { bigint } = process.hrtime;
  const clock = vi.spyOn(process.hrtime, 'bigint').mockImplementation(() => bigint() / 2n);
  onTestFinished(() => clock.mockRestore());
  const originMs = machineMs();
  const times: number[] = [];
  const note = () => times.push(machineMs());
  const cluster = { stateOf: () => 'up', pause: note, resume: note };
  const fault = { spec: { kind: 'pause', atMs: 30, durationMs: 20 }, simulated: { targets: ['data-1'] } };
  await playFault(cluster as never, fault as never, originMs, 10_000);
  expect(times[0]).toBeGreaterThanOrEqual(originMs + 30);
  expect(times[1]).toBeGreaterThanOrEqual(originMs + 50);
});
