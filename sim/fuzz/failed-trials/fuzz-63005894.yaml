# A rebalancer that never moves data was expected to separate zones again.
name: fuzz-63005894
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 25000
cluster:
  zones: [ a, b, c ]
  racksPerZone: 2
  data:
    count: 6
    disk: { capacity: 4294967296 }
    overrides: { data-2: { weight: 2 }, data-4: { weight: 2 }, data-5: { weight: 3 } }
  gateways: { count: 3 }
  metadata: { count: 3 }
  clients: { count: 4 }
  replication: 3
  writeQuorum: 2
  partitions: 32
  placement: { name: modulo, options: { unequalWeights: ignore } }
  rebalancer: power-of-two
  settings:
    client:
      blockBytes: 65536
      parallelBlocks: 3
      deadlineMs: 5000
      gatewayTimeoutMs: 1200
      maxAttempts: 4
      retryBudget: { ratio: 0.1, burst: 100 }
      metadataTimeoutMs: 500
    gateway:
      middleware: [ max-body, max-per-client, deadline, max-in-flight, adaptive-concurrency ]
      deadlineMarginMs: 0
      maxInFlightPerClient: 16
      adaptiveConcurrency: { initialLimit: 100, minLimit: 4, windowRequests: 5 }
      accessLog: { everyNth: 1, entries: 64 }
    dataNode:
      segmentBytes: 2570746
      compactionLiveShare: 0
      compactionPatienceMs: 50
      scanWindowBytes: 262144
      transferWindow: 2
      transferTimeoutMs: 500
      transferRounds: 3
      maxCopiesOut: 1
      unreachableMs: 1000
    metadata:
      heartbeatMs: 500
      leaseMs: 2000
      suspectAfterMs: 1500
      downAfterMs: 2500
      replaceAfterMs: 6000
      garbageGraceMs: 20000
      tombstoneMs: 60000
      dropGraceMs: 3000
      snapshotBytes: 23619
      tokenRevisions: 6374
      listHistory: { versions: 5, ms: 500 }
      flapHoldMs: 500
      safeMode: { share: 1, limitMs: 3000 }
      suspicion: { peers: 3, windowMs: 1000, holdMs: 500 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 2
        errorShare: 0.1
        leastAttempts: 2
        windows: 1
        holdMs: 10000
traffic:
  rate: 9
  keys: { count: 4, popularity: { kind: uniform } }
  sizes: { kind: lognormal, medianBytes: 72, sigma: 1.5, maxBytes: 262144 }
  mix: { get: 5, put: 5, delete: 3, list: 1, copy: 1, putIfAbsent: 2, deleteIfMatch: 3 }
  clients: 9
variants: { all: {} }
seeds: 1
convergeWithin: 120000
checks: { determinism: true }
faults:
  - { kind: crash, target: data-5, mode: machine, at: 1915 }
  - { kind: clock-jump, target: leader, duration: 492, byMs: 3600000, at: 5713 }
  - { kind: clock-jump, target: [ metadata-2, metadata-3 ], duration: 3560, byMs: 3600000, at: 11470 }
  - { kind: wipe-disk, target: metadata-3, duration: 2622, at: 16195 }
  - { kind: corrupt-messages, target: [ metadata-2 ], duration: 802, rate: 0.3, at: 18173 }
