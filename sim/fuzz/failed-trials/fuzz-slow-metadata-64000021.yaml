# A map that was committed during an election was never reported.
name: fuzz-slow-metadata-64000021
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 10000
cluster:
  zones: [ a, b, c ]
  racksPerZone: 2
  data: { count: 4, disk: { capacity: 4294967296 }, standby: 0, overrides: {} }
  gateways: { count: 3 }
  metadata: { count: 3 }
  clients: { count: 2 }
  network: { latency: { cross-zone: { kind: fixed, meanMs: 60 } } }
  replication: 3
  writeQuorum: 2
  partitions: 4
  balancer: prequal
  settings:
    client: { hedge: { quantile: 0.5, maxExtra: 0.05, burst: 1 }, metadataTimeoutMs: 1000 }
    gateway:
      attemptTimeoutMs: 250
      writeTimeoutMs: 150
      maxAttempts: 2
      retryBudget: { ratio: 0.2, burst: 10 }
      retryBackoff: { baseMs: 0 }
      confirmEveryMs: 50
      maxInFlight: 4096
      middleware: []
      deadlineMarginMs: 0
      maxInFlightPerClient: 256
      adaptiveConcurrency: { initialLimit: 100, minLimit: 4, windowRequests: 5 }
      accessLog: { everyNth: 1, entries: 64 }
    dataNode: { leaseGuards: reads-and-writes }
    metadata:
      heartbeatMs: 200
      leaseMs: 2500
      suspectAfterMs: 2500
      downAfterMs: 2600
      replaceAfterMs: 20000
      garbageGraceMs: 10000
      tombstoneMs: 20000
      dropGraceMs: 3000
      snapshotBytes: 3087
      tokenRevisions: 2039
  placement: weighted-rendezvous
traffic:
  rate: 60
  arrivals: { kind: constant }
  keys: { count: 6 }
  sizes: { kind: fixed, bytes: 500 }
  mix: { get: 6, put: 4, putIfMatch: 2, deleteIfMatch: 3, listFolders: 1 }
  clients: 6
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: set-weight, target: data-3, weight: 1, at: 766 }
  - { kind: pause, target: leader, duration: 4344, at: 1039 }
  - { kind: pause, target: [ gateway-3, metadata-2 ], duration: 27, at: 1396 }
  - { kind: set-weight, target: data-3, weight: 4, at: 2908 }
  - { kind: set-weight, target: data-4, weight: 0.2, at: 3790 }
  - { kind: pause, target: role:metadata, duration: 447, at: 4546 }
  - { kind: pause, target: [ metadata-2, metadata-3 ], duration: 1680, at: 6086 }
