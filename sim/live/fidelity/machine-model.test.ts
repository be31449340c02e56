import { describe, expect, it } from 'vitest';
import { machineModel } from './machine-model.ts';
import type { DurationSample } from './protocol.ts';

const many = (of: DurationSample['of'], ms: number, more: Partial<DurationSample> = {}): DurationSample[] =>
  Array.from({ length: 20 }, () => ({ of, ms, sizeBytes: 0, endMs: 100, sleptMs: 1e6, kind: 'ask', ...more }));

const LARGE = { sizeBytes: 100 * 1_024 };
const samples: DurationSample[] = [
  many('request', 1),
  many('request', 3, LARGE),
  many('request', 0.25, { sleptMs: 0 }),
  many('send', 0.75),
  many('hop', 1),
  many('read', 2),
  many('read', 3, LARGE),
  many('append', 1),
  many('sync', 4),
  many('disk-work', 0.25, { kind: 'read' }),
  many('disk-work', 0.75, { kind: 'sync' }),
  many('hop', 2).slice(0, 5),
  // These lie in the stall.
  many('request', 50, { endMs: 505 }),
  many('stall', 40, { endMs: 500 }).slice(0, 2),
].flat();
const processes = (['data', 'gateway', 'metadata', 'client'] as const).map((role) => ({
  role,
  probed: { samples, processorMs: 999, requests: 100, slowdown: 1 },
  light: { samples: samples.filter(({ of }) => of !== 'request'), processorMs: 340, requests: 200, slowdown: 1 },
  heavy: { samples, processorMs: 600, requests: 400, slowdown: 1 },
}));
const UNCORRECTED = { messages: 1, writes: 1, waits: 1, background: 0, wakeUp: 1, diskWork: 1 };
const always = (ms: number) => ({ ms: { p0: ms, p90: ms } });

describe('the model of a machine', () => {
  it('recovers the costs behind the samples', () => {
    expect(machineModel(processes, 2, UNCORRECTED)).toMatchObject({
      hosts: { cores: 2, wakeUp: 0.833, diskWorkMs: 0.25, diskWriteWorkMs: 0.75 },
      network: { latency: { local: { ms: { p50: 0.25, p90: 1.25 } } } },
      data: {
        cpu: {
          batched: 0.25,
          costs: { ask: { ...always(1), perKiBMs: 0.02 } },
          stalls: { everyMs: 200, whileBusy: true },
        },
        disk: { seek: always(2), sync: always(4), bandwidthPerS: 102e6, serialWrites: true },
      },
    });
  });

  it('takes the slowdown of each run out', () => {
    const drifted = processes.map((each) => ({
      ...each,
      probed: { ...each.probed, slowdown: 2 },
      light: { ...each.light, slowdown: 4 },
    }));
    expect(machineModel(drifted, 2, UNCORRECTED)).toMatchObject({
      hosts: { wakeUp: 0, diskWorkMs: 0.125, diskWriteWorkMs: 0.375 },
      data: { cpu: { costs: { ask: { ...always(0.5), perKiBMs: 0.01 } } }, disk: { sync: always(1) } },
    });
  });

  it.each([
    ['light', many('stall', 6, { endMs: 900 }), 6],
    ['heavy', [], 40],
  ])('takes the length of stalls from the %s run, and their number from the heavy one', (_, stalls, p50) => {
    const withoutStalls = samples.filter(({ of }) => of !== 'stall');
    const calm = processes.map((each) => ({
      ...each,
      light: { ...each.light, samples: [...withoutStalls, ...stalls] },
    }));
    expect(machineModel(calm, 2, UNCORRECTED).data?.cpu?.stalls).toMatchObject({
      everyMs: 200,
      length: { ms: { p50 } },
    });
  });

  it('gives the time after a long sleep, also for messages that came after short ones', () => {
    const warm = many('request', 0.625, { sleptMs: 2 });
    const small = samples.filter(({ sizeBytes }) => sizeBytes === 0);
    const mixed = processes.map((each) => ({ ...each, probed: { ...each.probed, samples: [...small, ...warm] } }));
    expect(machineModel(mixed, 2, UNCORRECTED).data?.cpu).toMatchObject({ coolingMs: 2, costs: { ask: always(1) } });
  });

  it('charges a copy as a read at its source and a write at its target', () => {
    const blocks = [many('request', 5, { kind: 'block.read' }), many('request', 7, { kind: 'block.add' })].flat();
    const busy = processes.map((each) => ({ ...each, probed: { ...each.probed, samples: [...samples, ...blocks] } }));
    expect(machineModel(busy, 2, UNCORRECTED).data?.cpu?.costs).toMatchObject({
      'block.copy': always(5),
      'block.data': always(7),
    });
  });

  it('keeps the time per byte and the use of the cores when times are corrected', () => {
    expect(
      machineModel(processes, 2, { ...UNCORRECTED, messages: 0.5, writes: 2, waits: 2, background: 0.5, diskWork: 2 }),
    ).toMatchObject({
      hosts: { background: 1.38, wakeUp: 2.75, diskWorkMs: 0.125, diskWriteWorkMs: 1.5 },
      network: { latency: { local: { ms: { p50: 0.125, p90: 2.13 } } } },
      data: {
        cpu: { costs: { ask: { ...always(0.5), perKiBMs: 0.02 } }, stalls: { length: { ms: { p50: 40 } } } },
        disk: { append: always(2), sync: always(8) },
      },
    });
  });
});
