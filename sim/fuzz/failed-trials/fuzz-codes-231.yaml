# Rebuilds took busy sources from each other, and all failed.
name: fuzz-codes-231
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 15000
cluster:
  zones: [ a, b, c ]
  racksPerZone: 2
  data: { count: 6, disk: { capacity: 4294967296 }, standby: 2 }
  gateways: { count: 3 }
  metadata: { count: 3 }
  clients: { count: 4 }
  network: { lossRate: 0.0025 }
  replication: 6
  writeQuorum: 6
  partitions: 4
  layout: fixed
  placement: { name: kafka, options: { unequalWeights: ignore } }
  rebalancer: watermarks
  settings:
    client:
      blockBytes: 16384
      parallelBlocks: 4
      deadlineMs: 5000
      gatewayTimeoutMs: 400
      maxAttempts: 1
      retryBudget: { ratio: 0.1, burst: 10 }
      metadataTimeoutMs: 500
      hedge: { quantile: 0.5, maxExtra: 1, burst: 1 }
    gateway:
      middleware: [ max-in-flight, max-body, adaptive-concurrency ]
      deadlineMarginMs: 0
      maxInFlightPerClient: 256
      adaptiveConcurrency: { initialLimit: 100, minLimit: 4, windowRequests: 50 }
      accessLog: { everyNth: 1, entries: 1 }
      shardReads: { hedgeAfterMs: 20 }
    dataNode:
      segmentBytes: 176581
      compactionLiveShare: 0
      compactionPatienceMs: 5
      scanWindowBytes: 4096
      transferWindow: 3
      transferTimeoutMs: 500
      transferRounds: 1
      maxCopiesOut: 1
      unreachableMs: 1000
      scrubPassMs: 5000
      scrubBytesPerSecond: 7542083
      scrubWindowBytes: 4096
      scrubCheckpointMs: 200
      scrubPatienceMs: 1000
      yieldAboveInFlight: 0
      leaseGuards: reads-and-writes
    metadata:
      heartbeatMs: 1000
      leaseMs: 4000
      suspectAfterMs: 3000
      downAfterMs: 5000
      replaceAfterMs: 12000
      garbageGraceMs: 6000
      tombstoneMs: 60000
      dropGraceMs: 3000
      snapshotBytes: 3224
      tokenRevisions: 5485
      listHistory: { versions: 5, ms: 10000 }
      transfers:
        repairs: 1
        moves: 2
        perNode: 1
        bytesPerSecond: 15839343
        attempts: 1
        silenceMs: 3000
        backoffMs: 500
        clientP99LimitMs: 5
      settleMs: 200
      hysteresisMs: 5000
      flapHoldMs: 5000
      safeMode: { share: 1, limitMs: 30000 }
      suspicion: { peers: 2, windowMs: 5000, holdMs: 500 }
      gray:
        slowFactor: 4
        slowLeastMs: 20
        errorShare: 0.1
        leastAttempts: 2
        windows: 1
        holdMs: 500
  code: 4+2
traffic:
  rate: 28
  keys: { count: 46, popularity: { kind: uniform } }
  sizes: { kind: lognormal, medianBytes: 92, sigma: 1.5, maxBytes: 262144 }
  mix: { get: 2, put: 4, head: 2, putIfAbsent: 2, listFolders: 3 }
  clients: 14
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: wipe-disk, target: data-3, duration: 998, at: 4940 }
  - { kind: wipe-disk, target: data-2, duration: 37, at: 9056 }
