# A slowed sync outlasted its fault by five seconds.
name: fuzz-hung-leaders-62000023
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 10000
cluster:
  zones: [ a, b, c, d ]
  racksPerZone: 3
  data: { count: 4, disk: { capacity: 4294967296 }, standby: 0, overrides: {} }
  gateways: { count: 3 }
  metadata: { count: 3 }
  clients: { count: 4 }
  network: {}
  replication: 3
  writeQuorum: 2
  partitions: 4
  balancer: primary-first
  rebalancer: weighted-move
  settings:
    client:
      blockBytes: 65536
      parallelBlocks: 4
      deadlineMs: 3000
      gatewayTimeoutMs: 1200
      maxAttempts: 2
      retryBudget: { ratio: 0.1, burst: 10 }
      metadataTimeoutMs: 100
      cacheBytes: 2067
      cachedBodyBytes: 19413
      hedge: { quantile: 0.5, maxExtra: 0.05, burst: 20 }
    gateway:
      attemptTimeoutMs: 50
      writeTimeoutMs: 1000
      maxAttempts: 1
      retryBudget: { ratio: 0.2, burst: 10 }
      retryBackoff: { baseMs: 5 }
      confirmEveryMs: 500
      maxInFlight: 4096
      outlierEjection:
        intervalMs: 500
        baseEjectionMs: 5000
        maxEjectedShare: 1
        consecutiveFaults: 1
        failureShare: { threshold: 1, minimumRequests: 5, minimumBackends: 2 }
      circuitBreaker: { consecutiveFaults: 1, failureShare: 0.2, minimumCalls: 2, openMs: 3000, probes: 3 }
      slowStart: { windowMs: 500, aggression: 0.5 }
      passiveHealth: { maxFails: 1, failTimeoutMs: 10000, countTimeouts: true }
      middleware: []
      deadlineMarginMs: 0
      maxInFlightPerClient: 256
      adaptiveConcurrency: { initialLimit: 16, minLimit: 4, windowRequests: 5 }
      accessLog: { everyNth: 1, entries: 64 }
    dataNode:
      segmentBytes: 65778
      compactionLiveShare: 0
      compactionPatienceMs: 50
      scanWindowBytes: 262144
      transferWindow: 3
      transferTimeoutMs: 5000
      transferRounds: 2
      maxCopiesOut: 1
      unreachableMs: 10000
      scrubPassMs: 5000
      scrubBytesPerSecond: 547966
      scrubWindowBytes: 4096
      scrubCheckpointMs: 3000
      scrubPatienceMs: 1000
      yieldAboveInFlight: 0
    metadata:
      heartbeatMs: 200
      leaseMs: 2500
      suspectAfterMs: 2500
      downAfterMs: 2600
      replaceAfterMs: 20000
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 3000
      snapshotBytes: 2913
      tokenRevisions: 1474
      orphans: { graceMs: 6000, mismatchMs: 3000, everyMs: 5000, perRound: 2 }
      transfers:
        repairs: 8
        moves: 3
        perNode: 2
        bytesPerSecond: 7911643
        attempts: 1
        silenceMs: 10000
        backoffMs: 3000
        clientP99LimitMs: 5
      settleMs: 200
      hysteresisMs: 60000
      flapHoldMs: 5000
      safeMode: { share: 1, limitMs: 3000 }
      suspicion: { peers: 3, windowMs: 1000, holdMs: 5000 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 20
        errorShare: 0.1
        leastAttempts: 8
        windows: 2
        holdMs: 10000
  placement: weighted-rendezvous
traffic:
  rate: 60
  keys: { count: 6 }
  sizes: { kind: fixed, bytes: 500 }
  mix:
    get: 6
    put: 3
    head: 1
    list: 1
    copy: 1
    getRange: 1
    putIfAbsent: 3
    putIfMatch: 3
    deleteIfMatch: 1
    copyIfAbsent: 2
  clients: 6
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: slow-disk, target: leader, factor: 37296, duration: 3125, at: 2362 }
  - { kind: slow-disk, target: leader, factor: 34011, duration: 351, at: 4014 }
