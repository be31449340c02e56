import { at, defineScenario } from 'evenkeel';

// Ozone places containers when they are new, and never again. Here those are partitions: the few old objects leave most
// of them empty, and later writes fill them. Nothing moves before the new node joins; then each empty partition moves
// once.
export default defineScenario({
  name: 'empty-node',
  question: 'A seventh node joins, and is empty. Who gets the new data?',
  hypothesis:
    'If new data goes to the node with the most free space, the new node takes part in every write while the others idle. Choosing the emptier of two random nodes favours the new node without always picking it.',
  incident: {
    story:
      'A store that places new data by free space alone sends all traffic to the nodes that were added last. Ozone therefore draws two nodes and takes the emptier, so that old nodes keep a part of the writes.',
    source: 'Apache Ozone, comment of SCMContainerPlacementCapacity (HDFS-11564)',
    url: 'https://github.com/apache/ozone/blob/master/hadoop-hdds/server-scm/src/main/java/org/apache/hadoop/hdds/scm/container/placement/algorithms/SCMContainerPlacementCapacity.java',
  },
  duration: '40s',
  cluster: {
    zones: ['a'],
    data: { count: 6, standby: 1 },
    partitions: 1_024,
    layout: 'fixed',
    rebalancer: { name: 'power-of-two', options: { holdMs: 60_000 } },
    settings: { metadata: { heartbeatMs: 200, settleMs: 5_000, transfers: { moves: 1_024, perNode: 1_024 } } },
  },
  traffic: {
    rate: 20,
    keys: { count: 20, popularity: { kind: 'uniform' } },
    sizes: { kind: 'fixed', bytes: '256kb' },
    mix: { insert: 1 },
  },
  faults: [at(0).addNodes('data-7')],
  variants: {
    'most-room': {
      set: { 'cluster.rebalancer.options.draws': 64 },
      expect: { figures: { storedPeakToMean: { min: 1.6 } } },
    },
    'emptier-of-two': { expect: { figures: { storedPeakToMean: { max: 1.55 } } } },
  },
  seeds: 3,
});
