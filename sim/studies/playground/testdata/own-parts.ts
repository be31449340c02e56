import { at, defineScenario, hashFraction, ln, type PlacementDefinition, placementByScore, z } from '../../../index.ts';

/** A placement that names a node, which changes how a seed lays out the cluster. */
const favouring = (factor: number): PlacementDefinition<unknown> => ({
  name: 'favouring',
  summary: 'Rendezvous hashing with another weight for one node.',
  source: 'this test',
  complexity: 'O(nodes)',
  weakness: 'Uneven.',
  options: z.object({}),
  create: (nodes) =>
    placementByScore(nodes, ({ id }, p) => -(id === 'data-1' ? factor : 1) / ln(hashFraction(`${p}/${id}`))),
});

export default defineScenario({
  name: 'own-parts',
  question: 'Does </script><b>text</b> stay text?',
  hypothesis: 'Yes.',
  duration: '3s',
  warmup: '1s',
  cluster: { data: { count: 6 }, partitions: 16, balancer: 'scenarios/examples/my-balancer.ts' },
  traffic: { rate: 150, keys: { count: 60 }, mix: { get: 9, put: 1 } },
  faults: [at('1s').slowDisk('hottest', { factor: 3 }).for('1s')],
  variants: {
    "it's <i>mine</i>": { placement: { name: favouring(3) } },
    other: { placement: { name: favouring(0.5) }, set: { 'traffic.rate': 100 } },
  },
});
