import { describe, expect, it } from 'vitest';
import { runTrial } from '../experiment/trial.ts';
import { resolveTrial } from './fuzz-trial.ts';

describe('a fault that slows a node', () => {
  it.each([
    { kind: 'slow-disk', factor: 40_000 },
    { kind: 'slow-cpu', factor: 1e7 },
    { kind: 'iops-limit', iops: 0.1 },
    { kind: 'disk-bandwidth-limit', bytesPerS: 10 },
    { kind: 'bandwidth-limit', bytesPerS: 10 },
  ])('holds no work up for long after its end: $kind', async (fault) => {
    const input = {
      name: 'overrun',
      question: 'Is the node fast again after the fault?',
      hypothesis: 'It is, a second later at the most.',
      duration: 3_000,
      cluster: { data: { count: 1 }, replication: 1, writeQuorum: 1, partitions: 1 },
      traffic: { rate: 20, keys: { count: 2 }, sizes: { kind: 'fixed', bytes: 10 } as const, mix: { get: 1 } },
      faults: [{ ...fault, target: 'data-1', at: 0, duration: 500 }],
      variants: { all: {} },
    };
    let waiting = Number.NaN;
    await runTrial(
      { root: '.', variant: resolveTrial({ seed: 1, mode: 'all', input }), seed: 1, command: '' },
      {
        onStage(stage, { cluster: { world } }) {
          const { cpu, disk } = world.node('data-1').gauges();
          if (stage === 'ended') waiting = cpu.queue + disk.queue + world.fabric.counts().inFlight;
        },
      },
    );
    expect(waiting).toBeLessThan(2);
  });
});
