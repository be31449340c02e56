import { at, dataNodes, defineScenario } from 'evenkeel';

export default defineScenario({
  name: 'rolling-restart',
  question: 'All data nodes are restarted under load, one after the other. Does anybody notice, and may it go faster?',
  hypothesis:
    'No request fails while each node is back before the next one stops: each is away for a second, so 24 s are enough for fewer than 24 nodes. If restarts overlap, some partitions lack two of three replicas, and their requests wait or fail.',
  duration: '32s',
  warmup: '2s',
  cluster: { data: { count: 9, disk: { seek: '12ms' } }, partitions: 64 },
  traffic: {
    rate: 180,
    keys: { count: 300, popularity: { kind: 'zipf', exponent: 0.8 } },
    mix: { get: 0.9, put: 0.1 },
  },
  faults: [at('3s').rollingRestart(dataNodes, { downMs: 1_000 }).for('24s')],
  variants: {
    'within-24s': {},
    'within-4s': { set: { 'faults.0.duration': '4s' } },
  },
  answeredBy: ['availability', 'allP99Ms'],
});
