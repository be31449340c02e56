import { at, defineScenario } from 'evenkeel';

// Scaled down: nine small disks, two thirds full, seconds for hours, and heartbeats and leases five times as short as
// usual.
const OBJECTS = 2_400;
const OBJECT_BYTES = 400_000;
const REPLICAS_A_NODE = (3 * OBJECTS) / 9;
const DISK_BYTES = Math.round((REPLICAS_A_NODE * OBJECT_BYTES) / 0.66);

/** The run state should depend on how requests end, not on how many arrive. */
const STEADY = { kind: 'constant' } as const;
const KEYS = { count: OBJECTS, popularity: { kind: 'uniform' }, prefix: 'object/' } as const;
const SIZES = { kind: 'fixed', bytes: OBJECT_BYTES } as const;

export default defineScenario({
  name: 'mirroring-storm',
  question: 'The nodes of one zone are cut off for 16 seconds, with all their data. Which disks run out of space?',
  hypothesis:
    'Giving the zone up at once copies a third of all data onto disks that have no space for it. They fill up and refuse the writes of unaffected users. A service that treats the loss of a whole zone as a network fault waits, and copies almost nothing.',
  incident: {
    story:
      'A faulty network change cut the nodes of one zone off from each other, and when it was rolled back all of them looked for room for new mirrors at once. There soon was none, volumes hung, and the search itself kept the service down, beyond that zone too.',
    source: 'Summary of the Amazon EC2 and Amazon RDS Service Disruption in the US East Region, 21 April 2011',
    url: 'https://aws.amazon.com/message/65648/',
  },
  duration: '30s',
  warmup: '1s',
  convergeWithin: '3m',
  cluster: {
    data: { count: 9, disk: { capacity: DISK_BYTES } },
    partitions: 256,
    layout: 'fixed',
    // Gives all disks the same share: one that is fuller than others by chance would be full before anything happens.
    placement: 'directory',
    settings: {
      client: { deadlineMs: 2_000 },
      dataNode: { segmentBytes: 8_000_000, registerTimeoutMs: 1_000 },
      metadata: {
        heartbeatMs: 200,
        leaseMs: 800,
        suspectAfterMs: 600,
        downAfterMs: 1_000,
        garbageGraceMs: 1_000,
      },
    },
  },
  traffic: {
    loads: {
      readers: { rate: 80, arrivals: STEADY, keys: KEYS, sizes: SIZES, mix: { get: 1 } },
      writers: { rate: 20, arrivals: STEADY, keys: KEYS, sizes: SIZES, mix: { put: 1 } },
    },
  },
  faults: [at('6s').isolate(['data-3', 'data-6', 'data-9']).for('16s')],
  variants: {
    'given-up-at-once': {
      set: {
        'cluster.settings.metadata.replaceAfterMs': 2_000,
        'cluster.settings.metadata.zoneGuard': { maxFraction: 1, wholeZone: true },
      },
      expect: { runState: 'metastable', figures: { 'writers.availability': { max: 0.85 } } },
    },
    'zone-guard': {
      expect: { runState: 'stable', figures: { 'writers.availability': { min: 0.98 } } },
    },
  },
  seeds: 3,
});
