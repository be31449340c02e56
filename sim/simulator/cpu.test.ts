import { describe, expect, it } from 'vitest';
import { Cpu, CpuJob } from './cpu.ts';
import { Kernel } from './kernel/kernel.ts';
import { PauseGate } from './queueing/pause-gate.ts';

class Job extends CpuJob {
  onEvent(): void {
    cpuOf.get(this)?.finish(this);
  }
}

const cpuOf = new WeakMap<Job, Cpu>();

function pausableCpu() {
  const kernel = new Kernel('cpu');
  const gate = new PauseGate();
  const cpu = new Cpu(kernel, gate, 1, 1);
  cpu.overloadWaitMs = 1_000;
  const submit = (serviceMs: number) => {
    const job = new Job();
    cpuOf.set(job, cpu);
    cpu.submit(job, serviceMs, 0);
  };
  return { kernel, gate, cpu, submit };
}

describe('a CPU whose process is stopped', () => {
  it('is not busy meanwhile, though its work stays queued', () => {
    const { kernel, gate, cpu, submit } = pausableCpu();
    submit(10);
    submit(5);
    kernel.run(4);
    gate.close(4);
    kernel.run(104);
    expect(cpu.gauge.read(104)).toMatchObject({ busyMs: 4, activeMs: 4, queue: 2, queueMs: 208 });
    gate.open(104);
    kernel.run(200);
    expect(cpu.gauge.read(200)).toMatchObject({ busyMs: 15, activeMs: 15, queue: 0, completed: 2 });
  });

  it('was busy up to then if it is ended there', () => {
    const { kernel, gate, cpu, submit } = pausableCpu();
    submit(10);
    kernel.run(4);
    gate.close(4);
    kernel.run(50);
    cpu.reset();
    gate.open(50);
    kernel.run(100);
    expect(cpu.gauge.read(100)).toMatchObject({ busyMs: 4, queue: 0 });
  });
});

describe('a CPU under several faults', () => {
  it('is as slow as the worst of them makes it', () => {
    const { kernel, cpu, submit } = pausableCpu();
    for (const factor of [3, 10, 2]) cpu.overlays.add({ stretch: (serviceMs) => factor * serviceMs });
    submit(5);
    kernel.run(49);
    expect(cpu.gauge.read(49)).toMatchObject({ completed: 0 });
    kernel.run(50);
    expect(cpu.gauge.read(50)).toMatchObject({ completed: 1 });
  });
});

describe("a CPU's overloads", () => {
  it('last while work waits long, until the queue empties or the process ends', () => {
    const { kernel, cpu, submit } = pausableCpu();
    const burst = (atMs: number, jobs: number) => {
      kernel.run(atMs);
      for (let job = 0; job < jobs; job++) submit(1_000);
    };
    burst(1_000, 4);
    burst(3_000, 4);
    kernel.run(6_500);
    expect(cpu.overloads()).toEqual([{ startMs: 1_000, endMs: 6_500 }]);
    burst(20_000, 20);
    kernel.run(25_500);
    cpu.reset();
    kernel.run(60_000);
    expect(cpu.overloads()).toEqual([
      { startMs: 1_000, endMs: 8_000 },
      { startMs: 20_000, endMs: 25_500 },
    ]);
  });

  it('include neither a lasting queue with short waits nor long work for which nothing waits', () => {
    const { kernel, cpu, submit } = pausableCpu();
    submit(500);
    for (let atMs = 0; atMs < 10_000; atMs += 100) {
      kernel.run(atMs);
      submit(100);
    }
    submit(20_000);
    kernel.run(60_000);
    expect(cpu.overloads()).toEqual([]);
  });
});
