# The search drew a time-out shorter than the round trip.
name: fuzz-slow-metadata-65000068
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 10000
cluster:
  zones: [ a, b, c ]
  racksPerZone: 3
  data: { count: 4, disk: { capacity: 4294967296 }, standby: 0, overrides: {} }
  gateways: { count: 1 }
  metadata: { count: 3 }
  clients: { count: 2 }
  replication: 3
  writeQuorum: 2
  partitions: 4
  balancer: primary-first
  placement: weighted-rendezvous
  rebalancer: threshold
  settings:
    client:
      cacheBytes: 417419
      cachedBodyBytes: 3587
      hedge: { quantile: 0.5, maxExtra: 0.05, burst: 1 }
      metadataTimeoutMs: 1000
    gateway:
      attemptTimeoutMs: 250
      writeTimeoutMs: 1000
      maxAttempts: 1
      retryBudget: { ratio: 1, burst: 100 }
      retryBackoff: { baseMs: 0 }
      confirmEveryMs: 500
      maxInFlight: 16
    dataNode:
      scrubPassMs: 5000
      scrubBytesPerSecond: 353281
      scrubWindowBytes: 4096
      scrubCheckpointMs: 3000
      scrubPatienceMs: 20
      yieldAboveInFlight: 4
    metadata:
      heartbeatMs: 200
      leaseMs: 2500
      suspectAfterMs: 2500
      downAfterMs: 2600
      replaceAfterMs: 20000
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 3000
      snapshotBytes: 28750
      tokenRevisions: 375
      orphans: { graceMs: 10000, mismatchMs: 500, everyMs: 5000, perRound: 1 }
      flapHoldMs: 5000
      safeMode: { share: 1, limitMs: 30000 }
      suspicion: { peers: 3, windowMs: 1000, holdMs: 5000 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 20
        errorShare: 0.5
        leastAttempts: 2
        windows: 3
        holdMs: 10000
  network: { latency: { cross-zone: { kind: fixed, meanMs: 60 } } }
traffic:
  rate: 60
  keys: { count: 6 }
  sizes: { kind: fixed, bytes: 500 }
  mix:
    get: 4
    put: 3
    list: 3
    copy: 3
    getRange: 2
    putIfAbsent: 3
    putIfMatch: 2
    listFolders: 2
  clients: 6
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: pause, target: leader, duration: 28, at: 3153 }
  - { kind: set-weight, target: data-4, weight: 1, at: 4238 }
  - { kind: pause, target: role:metadata, duration: 70, at: 5134 }
  - { kind: set-weight, target: data-4, weight: 0.2, at: 6429 }
  - { kind: set-weight, target: data-2, weight: 0.2, at: 6583 }
