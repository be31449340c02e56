# Moves were judged by weights that changed after they were planned.
name: fuzz-slow-metadata-64000028
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 10000
cluster:
  zones: [ a, b, c ]
  data: { count: 4, disk: { capacity: 4294967296 }, standby: 0, overrides: {} }
  gateways: { count: 1 }
  metadata: { count: 3 }
  clients: { count: 4 }
  replication: 3
  writeQuorum: 2
  partitions: 4
  balancer: ketama
  settings:
    client:
      blockBytes: 16384
      parallelBlocks: 4
      deadlineMs: 3000
      gatewayTimeoutMs: 1200
      maxAttempts: 2
      retryBudget: { ratio: 1, burst: 10 }
      metadataTimeoutMs: 1000
      metadataReads: any
    gateway:
      attemptTimeoutMs: 1000
      writeTimeoutMs: 150
      maxAttempts: 4
      retryBudget: { ratio: 0.2, burst: 100 }
      retryBackoff: { baseMs: 0 }
      confirmEveryMs: 500
      maxInFlight: 4096
      backendLimits: { maxRequests: 8, maxRetries: 3 }
      middleware: [ deadline ]
      deadlineMarginMs: 50
      maxInFlightPerClient: 256
      adaptiveConcurrency: { initialLimit: 100, minLimit: 4, windowRequests: 50 }
      accessLog: { everyNth: 1, entries: 1 }
    dataNode: {}
    metadata:
      heartbeatMs: 200
      leaseMs: 2500
      suspectAfterMs: 2500
      downAfterMs: 2600
      replaceAfterMs: 20000
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 500
      snapshotBytes: 38967
      tokenRevisions: 468
      listHistory: { versions: 0, ms: 10000 }
      orphans: { graceMs: 10000, mismatchMs: 500, everyMs: 1000, perRound: 2 }
      transfers:
        repairs: 1
        moves: 2
        perNode: 3
        bytesPerSecond: 35828320
        attempts: 2
        silenceMs: 3000
        backoffMs: 3000
        clientP99LimitMs: 5
      settleMs: 200
      hysteresisMs: 60000
  placement: weighted-rendezvous
  network: { latency: { cross-zone: { kind: fixed, meanMs: 60 } } }
traffic:
  rate: 60
  keys: { count: 6 }
  sizes: { kind: fixed, bytes: 500 }
  mix: { get: 1, put: 1, head: 2, copy: 3, listFolders: 1 }
  clients: 6
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: set-weight, target: data-3, weight: 1, at: 1564 }
  - { kind: set-weight, target: data-1, weight: 1, at: 1732 }
  - { kind: pause, target: [ metadata-1 ], duration: 47, at: 3797 }
  - { kind: pause, target: leader, duration: 588, at: 4756 }
  - { kind: set-weight, target: data-1, weight: 1, at: 4973 }
  - { kind: set-weight, target: data-4, weight: 4, at: 6772 }
  - { kind: set-weight, target: data-1, weight: 4, at: 7122 }
