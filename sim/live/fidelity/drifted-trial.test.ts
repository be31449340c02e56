import { expect, it } from 'vitest';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { scenarioSchema } from '../../experiment/schema/scenario-schema.ts';
import { HOME } from '../../installation.ts';
import { runDriftedTrial, withDrift } from './drifted-trial.ts';

const fixed = (meanMs: number) => ({ kind: 'fixed', meanMs });

it('drift stretches the work of the processor, but neither a device nor the delay that a slow disk adds', () => {
  const scenario = scenarioSchema.parse({
    name: 'drift',
    question: '?',
    hypothesis: '!',
    duration: '2s',
    variants: { plain: {} },
    traffic: { rate: 10, keys: { count: 10 } },
    cluster: {
      network: { latency: { local: fixed(1) } },
      hosts: { diskWorkMs: 0.25, diskWriteWorkMs: 1 },
      data: { count: 3, cpu: { stalls: { everyMs: 9, length: fixed(3) } }, disk: { seek: fixed(0.25), sync: 8 } },
    },
    faults: [{ kind: 'slow-disk', target: 'data-1', factor: 11, at: '1s' }],
  });
  expect(withDrift(scenario, 2)).toMatchObject({
    cluster: {
      network: { latency: { local: fixed(2) } },
      hosts: { diskWorkMs: 0.5, diskWriteWorkMs: 2 },
      data: { cpu: { speed: 0.5, stalls: { everyMs: 9, length: fixed(6) } }, disk: { seek: fixed(0.5), sync: 9 } },
      gateways: { cpu: { speed: 0.5 } },
    },
    faults: [{ factor: 6 }],
  });
});

it('the processors are as slow in each stretch as the reference task was', async () => {
  const raw = {
    name: 'spells',
    question: '?',
    hypothesis: '!',
    duration: '3s',
    warmup: 0,
    variants: { plain: {} },
    traffic: { rate: 40, keys: { count: 10 }, mix: { head: 1 } },
    cluster: { data: { count: 3 }, metadata: { cpu: { cores: 16, costs: { 'object.lookup': fixed(20) } } } },
    // Only to cut the record into phases.
    faults: [{ kind: 'slow-disk', target: 'data-1', factor: 2, at: '1s', duration: '1s' }],
  };
  const variant = resolveVariant({ file: raw.name, raw, scenario: scenarioSchema.parse(raw), overrides: [] }, 'plain');
  const use = { own: 1, stolen: 0 };
  const stretches = [1, 3, 2].map((referenceMs, i) => ({ fromMs: 1_000 * i, referenceMs, use }));
  const trial = { root: HOME, variant, seed: 1, command: '' };
  const { phases } = await runDriftedTrial(trial, { referenceMs: 2, use, stretches }, { referenceMs: 1 });
  expect(phases.map(({ p50Ms }) => Math.round((p50Ms ?? 0) / 20))).toEqual([1, 3, 2]);
});
