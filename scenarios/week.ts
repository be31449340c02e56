import { defineScenario } from 'evenkeel';

export default defineScenario({
  name: 'week',
  question: 'A disk dies on day 2, and four new ones join on day 4. What gets hot, and where does the data go?',
  hypothesis:
    'Each zone holds one copy, so the dead disk’s zone takes in the whole repair. The expansion moves more data, but spreads the work over all zones.',
  duration: '7d',
  cluster: {
    data: { count: 18, disk: { kind: 'hdd', capacity: '12TiB' } },
    partitions: 256,
    stored: '55%',
    backfillRate: '80MiB/s',
  },
  traffic: {
    rate: 250,
    sizes: '512KiB',
    keys: { count: 3_000, popularity: { kind: 'zipf', exponent: 0.7 } },
    mix: { get: 0.9, insert: 0.1 },
    phases: [{ kind: 'diurnal', period: '1d', swing: 0.7 }],
  },
  faults: [
    { kind: 'crash', mode: 'machine', target: 'data-2', at: '33h' },
    { kind: 'add-nodes', count: 4, at: '80h' },
  ],
  slo: { getP99Ms: '150ms', fullestDisk: '90%' },
});
