# A full cluster was expected to repair.
name: fuzz-small-disks-64000045
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 10000
cluster:
  zones: [ a, b, c ]
  racksPerZone: 3
  data: { count: 6, disk: { capacity: 8000000 }, standby: 1, overrides: {} }
  gateways: { count: 2 }
  metadata: { count: 3 }
  clients: { count: 1 }
  network: {}
  replication: 3
  writeQuorum: 2
  partitions: 32
  rebalancer: goals
  settings:
    client: { hedge: { quantile: 0.9, maxExtra: 1, burst: 1 }, metadataReads: any }
    gateway:
      attemptTimeoutMs: 50
      writeTimeoutMs: 150
      maxAttempts: 3
      retryBudget: { ratio: 0.2, burst: 10 }
      retryBackoff: { baseMs: 0 }
      confirmEveryMs: 50
      maxInFlight: 4096
    dataNode: { leaseGuards: reads-and-writes }
    metadata:
      heartbeatMs: 1000
      leaseMs: 4000
      suspectAfterMs: 3000
      downAfterMs: 5000
      replaceAfterMs: 12000
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 3000
      listHistory: { versions: 0, ms: 500 }
      orphans: { graceMs: 10000, mismatchMs: 500, everyMs: 5000, perRound: 3 }
  placement: weighted-rendezvous
traffic:
  rate: 30
  arrivals: { kind: constant }
  keys: { count: 160 }
  sizes: { kind: fixed, bytes: 65536 }
  mix: { get: 10, put: 1 }
  clients: 6
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: drain, target: data-3, duration: 127, at: 1333 }
  - { kind: drain, target: data-5, at: 1501 }
  - { kind: set-weight, target: data-6, weight: 4, at: 2075 }
  - { kind: set-weight, target: data-6, weight: 1, at: 3517 }
  - { kind: set-weight, target: data-1, weight: 4, at: 4686 }
  - { kind: set-weight, target: data-2, weight: 4, at: 6835 }
