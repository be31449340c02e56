import { expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

/** Deletes objects of 8,000 blocks in all. Returns the number of copies that metadata knows of, by stage. */
async function deleteAll(dataNodes: number, more: object = {}) {
  const scenario = smallScenario({
    duration: '6s',
    fill: 'bulk',
    cluster: {
      data: { count: dataNodes },
      partitions: 512,
      replication: 1,
      writeQuorum: 1,
      settings: { client: { blockBytes: 1_000 }, metadata: { garbageGraceMs: 100 } },
    },
    traffic: {
      rate: 200,
      keys: { count: 40, popularity: { kind: 'uniform' } },
      sizes: { kind: 'fixed', bytes: 200_000 },
      mix: { get: 0, delete: 1 },
    },
    ...more,
  });
  const known: Record<string, number> = {};
  await runTrial(trialOf(variantOf(scenario, 'only'), 1), {
    onStage(stage, { cluster }) {
      const view = cluster.metadataViews.get('metadata-1');
      known[stage] = [...cluster.dataNodes.keys()].flatMap((node) => [...(view?.copiesOn(node) ?? [])]).length;
    },
  });
  return known;
}

it.each([60, 3])('garbage is deleted and forgotten within seconds on %i data nodes', async (count) => {
  expect(await deleteAll(count)).toMatchObject({ filled: 8_000, ended: 0 });
});

it('orders to delete get through a link that is too slow to carry all of them in one answer', async () => {
  const faults = [{ at: '0s', kind: 'bandwidth-limit', target: 'data-1', bytesPerS: 40_000 }];
  expect(await deleteAll(3, { duration: '10s', faults })).toMatchObject({ filled: 8_000, ended: 0 });
});
