import { at, defineScenario } from 'evenkeel';

export default defineScenario({
  name: 'outages',
  question: 'Machines fail and come back. For how long has data too few copies, and how much moves?',
  hypothesis: 'A short outage moves next to nothing. Only outages that overlap leave data on a single copy.',
  duration: '20s',
  warmup: '1s',
  cluster: { data: { count: 12 }, partitions: 64 },
  traffic: { rate: 100, keys: { count: 500 }, mix: { get: 0.95, put: 0.05 } },
  // `--failures` replaces these.
  faults: [
    at('2s').crash('data-1', { mode: 'machine' }).for('3s'),
    at('4s').crash('data-2', { mode: 'machine' }).for('2s'),
  ],
  variants: { default: {} },
  answeredBy: ['underReplicatedSeconds', 'bytesMoved', 'availability'],
});
