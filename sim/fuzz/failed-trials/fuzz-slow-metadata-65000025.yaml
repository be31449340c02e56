# The search drew a time-out shorter than the round trip.
name: fuzz-slow-metadata-65000025
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 10000
cluster:
  zones: [ a, b, c ]
  data: { count: 4, disk: { capacity: 4294967296, queueDepth: 4 }, standby: 0, overrides: {} }
  gateways: { count: 2 }
  metadata: { count: 3 }
  clients: { count: 2 }
  network: { latency: { cross-zone: { kind: fixed, meanMs: 60 } } }
  replication: 3
  writeQuorum: 2
  partitions: 4
  balancer: c3
  placement: weighted-rendezvous
  settings:
    client: { cacheBytes: 30232, cachedBodyBytes: 58042, metadataReads: any, metadataTimeoutMs: 1000 }
    gateway:
      attemptTimeoutMs: 250
      writeTimeoutMs: 1000
      maxAttempts: 1
      retryBudget: { ratio: 1, burst: 10 }
      retryBackoff: { baseMs: 5 }
      confirmEveryMs: 500
      maxInFlight: 4096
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
      listHistory: { versions: 100, ms: 10000 }
      orphans: { graceMs: 6000, mismatchMs: 3000, everyMs: 5000, perRound: 4 }
      flapHoldMs: 5000
      safeMode: { share: 1, limitMs: 3000 }
      suspicion: { peers: 2, windowMs: 1000, holdMs: 5000 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 20
        errorShare: 0.1
        leastAttempts: 2
        windows: 1
        holdMs: 500
traffic:
  rate: 60
  keys: { count: 6 }
  sizes: { kind: fixed, bytes: 500 }
  mix: { get: 3, put: 2, list: 2, copy: 1, putIfMatch: 3, deleteIfMatch: 2, copyIfAbsent: 2 }
  clients: 6
variants: { all: {} }
seeds: 1
convergeWithin: 120000
checks: { determinism: true }
faults:
  - { kind: pause, target: [ metadata-3 ], duration: 1748, at: 1508 }
  - { kind: set-weight, target: data-2, weight: 1, at: 1928 }
  - { kind: set-weight, target: data-4, weight: 1, at: 2285 }
  - { kind: set-weight, target: data-2, weight: 4, at: 2747 }
  - { kind: pause, target: [ metadata-2 ], duration: 119, at: 2964 }
  - { kind: pause, target: [ gateway-2 ], duration: 130, at: 4343 }
  - { kind: pause, target: [ data-2 ], duration: 392, at: 4714 }
  - { kind: set-weight, target: data-3, weight: 4, at: 4749 }
  - { kind: pause, target: [ data-4, data-1 ], duration: 41, at: 7472 }
