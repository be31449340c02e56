# A reported loss of a large object’s second block was held against the store.
name: fuzz-31002317
question: Does the store keep its promises under these faults?
hypothesis: "Its answers are right, whenever they come: more may be broken than it must survive."
duration: 8000
cluster:
  zones: [ a, b, c, d ]
  racksPerZone: 2
  data: { count: 5, disk: { capacity: 4294967296 } }
  gateways: { count: 3 }
  metadata: { count: 3 }
  clients: { count: 1 }
  network: { lossRate: 0.02 }
  replication: 3
  writeQuorum: 1
  partitions: 32
  placement: ring
  settings:
    client:
      blockBytes: 16384
      parallelBlocks: 4
      deadlineMs: 5000
      gatewayTimeoutMs: 1200
      maxAttempts: 2
      retryBudget: { ratio: 1, burst: 100 }
      metadataTimeoutMs: 100
      metadataReads: any
    gateway:
      attemptTimeoutMs: 1000
      writeTimeoutMs: 150
      maxAttempts: 2
      retryBudget: { ratio: 1, burst: 100 }
      retryBackoff: { baseMs: 0 }
      confirmEveryMs: 500
      maxInFlight: 16
      backendLimits: { maxRequests: 1024, maxRetries: 3 }
      slowStart: { windowMs: 5000, aggression: 0.5 }
      panicShare: 0.3
      middleware: [ adaptive-concurrency, deadline, max-in-flight, max-per-client, max-body ]
      deadlineMarginMs: 0
      maxInFlightPerClient: 16
      adaptiveConcurrency: { initialLimit: 16, minLimit: 4, windowRequests: 50 }
      accessLog: { everyNth: 1, entries: 64 }
    dataNode:
      segmentBytes: 116800
      compactionLiveShare: 0
      compactionPatienceMs: 50
      scanWindowBytes: 262144
      transferWindow: 2
      transferTimeoutMs: 500
      transferRounds: 1
      maxCopiesOut: 1
      unreachableMs: 10000
      scrubPassMs: 1000
      scrubBytesPerSecond: 175881
      scrubWindowBytes: 4096
      scrubCheckpointMs: 3000
      scrubPatienceMs: 1000
      yieldAboveInFlight: 0
    metadata:
      heartbeatMs: 1000
      leaseMs: 4000
      suspectAfterMs: 3000
      downAfterMs: 5000
      replaceAfterMs: 12000
      garbageGraceMs: 6000
      tombstoneMs: 60000
      dropGraceMs: 500
      transfers:
        repairs: 8
        moves: 1
        perNode: 2
        bytesPerSecond: 3244538
        attempts: 3
        silenceMs: 3000
        backoffMs: 3000
        clientP99LimitMs: 250
      settleMs: 2000
      hysteresisMs: 60000
      flapHoldMs: 5000
      safeMode: { share: 1, limitMs: 30000 }
      suspicion: { peers: 2, windowMs: 5000, holdMs: 500 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 2
        errorShare: 0.5
        leastAttempts: 8
        windows: 2
        holdMs: 500
traffic:
  rate: 91
  arrivals: { kind: constant }
  keys: { count: 41, popularity: { kind: uniform } }
  sizes: { kind: lognormal, medianBytes: 34922, sigma: 1.5, maxBytes: 262144 }
  mix:
    get: 5
    put: 2
    head: 2
    getRange: 2
    putIfMatch: 1
    deleteIfMatch: 1
    copyIfAbsent: 1
    listFolders: 2
  clients: 9
variants: { safety: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: bandwidth-limit, target: [ metadata-3 ], duration: 27, bytesPerS: 10000000, at: 663 }
  - {
      kind: one-way-partition,
      target: [ data-4, metadata-1, data-5 ],
      other: [ metadata-2, metadata-3, client-1 ],
      duration: 811,
      at: 2746
    }
  - {
      kind: one-way-partition,
      target: [ metadata-2, gateway-1, data-2, data-3, gateway-3 ],
      other: [ metadata-1 ],
      duration: 723,
      at: 5132
    }
  - { kind: replace-machine, target: data-3, duration: 1019, at: 5188 }
  - { kind: pause, target: [ gateway-1 ], duration: 43, at: 5317 }
