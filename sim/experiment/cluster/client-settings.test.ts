import { describe, expect, it } from 'vitest';
import { Kernel } from '../../simulator/kernel/kernel.ts';
import { scenarioSchema } from '../schema/scenario-schema.ts';
import { Cluster } from './cluster.ts';

function scenarioOf(cluster: object) {
  return scenarioSchema.parse({
    name: 'x',
    question: '?',
    hypothesis: '!',
    duration: '1s',
    variants: { one: {} },
    cluster: { data: { count: 3 }, ...cluster },
    traffic: { rate: 1, keys: { count: 1 } },
  });
}

function configOf(cluster: object) {
  const made = new Cluster(new Kernel('x'), scenarioOf(cluster), () => {});
  made.world.start('client-1');
  return made.clients[0]?.config;
}

describe('client settings of a scenario', () => {
  it('are off by default, and then do not change the digest', () => {
    expect(configOf({})).toMatchObject({ cacheBytes: 0, staleWithinMs: 0, metadataReads: 'leader' });
    expect(configOf({})).not.toHaveProperty('hedge');
    expect(scenarioOf({}).cluster).not.toHaveProperty('client');
  });

  it('reach the clients, with units converted', () => {
    const client = { cacheBytes: '64MiB', staleWithin: '2s', hedge: {}, retryBudget: { ratio: 0.02 }, reads: 'any' };
    expect(configOf({ client })).toMatchObject({
      cacheBytes: 64 * 1024 * 1024,
      staleWithinMs: 2_000,
      metadataReads: 'any',
      hedge: { quantile: 0.95, maxExtra: 0.05 },
      retryBudget: { ratio: 0.02, burst: 10 },
    });
  });

  it('are overridden by settings.client', () => {
    expect(configOf({ client: { cacheBytes: 5 }, settings: { client: { cacheBytes: 7 } } })).toMatchObject({
      cacheBytes: 7,
    });
  });

  it.each([
    [{ reads: 'some' }, /accepted: leader or any/],
    [{ cacheBytes: -1 }, /cacheBytes/],
    [{ hedge: { maxExtra: 2 } }, /found 2; accepted: a number from 0 to 1/],
    [{ cach: 1 }, /unknown field cach; accepted: cacheBytes, staleWithin/],
  ])('are refused if invalid: %o', (client, message) => {
    expect(() => scenarioOf({ client })).toThrow(message);
  });
});
