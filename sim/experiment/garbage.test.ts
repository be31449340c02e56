import { expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../testdata/trials.ts';
import { runTrial } from './trial.ts';

// 8,000 blocks are deleted in about a second.
it.each([60, 3])('garbage is deleted and forgotten within seconds on %i data nodes', async (count) => {
  const scenario = smallScenario({
    duration: '6s',
    fill: 'bulk',
    cluster: {
      data: { count },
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
  });
  const known: Record<string, number> = {};
  await runTrial(trialOf(variantOf(scenario, 'only'), 1), {
    onStage(stage, { cluster }) {
      const view = cluster.metadataViews.get('metadata-1');
      known[stage] = [...cluster.dataNodes.keys()].flatMap((node) => [...(view?.copiesOn(node) ?? [])]).length;
    },
  });
  expect(known).toMatchObject({ filled: 8_000, ended: 0 });
});
