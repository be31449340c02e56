import { expect, it } from 'vitest';
import { scenarioSchema } from '../experiment/scenario.ts';
import { withDrift } from './drift.ts';

it('drift stretches the work of the processor, but neither a device nor the delay that a slow disk adds', () => {
  const fixed = (meanMs: number) => ({ kind: 'fixed', meanMs });
  const scenario = scenarioSchema.parse({
    ...{ name: 'drift', question: '?', hypothesis: '!', duration: '2s', variants: { plain: {} } },
    traffic: { rate: 10, keys: { count: 10 } },
    cluster: {
      network: { latency: { local: fixed(1) } },
      data: { count: 3, cpu: { stalls: { everyMs: 9, length: fixed(3) } }, disk: { seek: fixed(0.25), sync: 8 } },
    },
    faults: [{ kind: 'slow-disk', target: 'data-1', factor: 11, at: '1s' }],
  });
  expect(withDrift(scenario, 2)).toMatchObject({
    cluster: {
      network: { latency: { local: fixed(2) } },
      data: { cpu: { speed: 0.5, stalls: { everyMs: 9, length: fixed(6) } }, disk: { seek: fixed(0.5), sync: 9 } },
      gateways: { cpu: { speed: 0.5 } },
    },
    faults: [{ factor: 6 }],
  });
});
