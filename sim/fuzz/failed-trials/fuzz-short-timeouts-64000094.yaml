# The read-back gave up on keys that it had crowded out itself.
name: fuzz-short-timeouts-64000094
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 10000
cluster:
  zones: [ a, b, c, d ]
  data: { count: 4, disk: { capacity: 4294967296 }, standby: 0, overrides: {} }
  gateways: { count: 1 }
  metadata: { count: 1 }
  clients: { count: 4 }
  network: {}
  replication: 3
  writeQuorum: 2
  partitions: 4
  balancer: deterministic-aperture
  rebalancer: optimal
  settings:
    client:
      hedge: { quantile: 0.5, maxExtra: 1, burst: 20 }
      metadataReads: any
      blockBytes: 16384
      parallelBlocks: 4
      maxAttempts: 1
    gateway:
      attemptTimeoutMs: 50
      writeTimeoutMs: 1000
      maxAttempts: 1
      retryBudget: { ratio: 1, burst: 10 }
      retryBackoff: { baseMs: 5 }
      confirmEveryMs: 50
      maxInFlight: 4096
      circuitBreaker: { consecutiveFaults: 1, failureShare: 0.2, minimumCalls: 2, openMs: 3000, probes: 1 }
      backendLimits: { maxRequests: 8, maxRetries: 0 }
      slowStart: { windowMs: 500, aggression: 0.5 }
    dataNode:
      segmentBytes: 386775
      compactionLiveShare: 0.5
      compactionPatienceMs: 50
      scanWindowBytes: 4096
      transferWindow: 1
      transferTimeoutMs: 5000
      transferRounds: 2
      maxCopiesOut: 1
      unreachableMs: 10000
      scrubPassMs: 5000
      scrubBytesPerSecond: 13287701
      scrubWindowBytes: 4096
      scrubCheckpointMs: 3000
      scrubPatienceMs: 20
      yieldAboveInFlight: 0
    metadata:
      heartbeatMs: 1000
      leaseMs: 4000
      suspectAfterMs: 3000
      downAfterMs: 5000
      replaceAfterMs: 12000
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 3000
      snapshotBytes: 18862
      tokenRevisions: 828
      orphans: { graceMs: 10000, mismatchMs: 500, everyMs: 5000, perRound: 4 }
      transfers:
        repairs: 7
        moves: 1
        perNode: 3
        bytesPerSecond: 51169534
        attempts: 2
        silenceMs: 3000
        backoffMs: 3000
        clientP99LimitMs: 5
      settleMs: 2000
      hysteresisMs: 60000
      flapHoldMs: 500
      safeMode: { share: 1, limitMs: 30000 }
      suspicion: { peers: 3, windowMs: 5000, holdMs: 500 }
      gray:
        slowFactor: 4
        slowLeastMs: 20
        errorShare: 0.1
        leastAttempts: 2
        windows: 3
        holdMs: 500
  placement: weighted-rendezvous
traffic:
  rate: 5
  arrivals: { kind: constant }
  keys: { count: 60 }
  sizes: { kind: fixed, bytes: 262144 }
  mix: { get: 4, put: 6, delete: 1, putIfAbsent: 3, deleteIfMatch: 3 }
  clients: 6
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults: []
