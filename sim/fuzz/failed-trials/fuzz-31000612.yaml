# The read-back overloaded a store with time-outs of 50 ms.
name: fuzz-31000612
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 8000
cluster:
  zones: [ a, b, c, d ]
  racksPerZone: 3
  data: { count: 5, disk: { capacity: 4294967296 } }
  gateways: { count: 2 }
  metadata: { count: 3 }
  clients: { count: 1 }
  network: { lossRate: 0.005 }
  replication: 2
  writeQuorum: 1
  partitions: 8
  settings:
    client:
      blockBytes: 16384
      parallelBlocks: 3
      deadlineMs: 3000
      gatewayTimeoutMs: 400
      maxAttempts: 1
      retryBudget: { ratio: 1, burst: 10 }
      metadataTimeoutMs: 100
    gateway:
      attemptTimeoutMs: 50
      writeTimeoutMs: 150
      maxAttempts: 3
      retryBudget: { ratio: 0.2, burst: 100 }
      retryBackoff: { baseMs: 5 }
      confirmEveryMs: 500
      maxInFlight: 4096
    dataNode:
      segmentBytes: 82446
      compactionLiveShare: 0
      compactionPatienceMs: 50
      scanWindowBytes: 262144
      transferWindow: 1
      transferTimeoutMs: 500
      transferRounds: 2
      maxCopiesOut: 1
      unreachableMs: 1000
      scrubPassMs: 1000
      scrubBytesPerSecond: 2138690
      scrubWindowBytes: 4096
      scrubCheckpointMs: 200
      scrubPatienceMs: 20
      yieldAboveInFlight: 0
    metadata:
      heartbeatMs: 500
      leaseMs: 2000
      suspectAfterMs: 1500
      downAfterMs: 2500
      replaceAfterMs: 6000
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 3000
      listHistory: { versions: 0, ms: 10000 }
      orphans: { graceMs: 10000, mismatchMs: 3000, everyMs: 1000, perRound: 4 }
      transfers:
        repairs: 7
        moves: 1
        perNode: 1
        bytesPerSecond: 12396498
        attempts: 2
        silenceMs: 10000
        backoffMs: 3000
        clientP99LimitMs: 5
      settleMs: 200
      hysteresisMs: 5000
      flapHoldMs: 500
      safeMode: { share: 0.5, limitMs: 30000 }
      suspicion: { peers: 2, windowMs: 5000, holdMs: 500 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 20
        errorShare: 0.1
        leastAttempts: 2
        windows: 1
        holdMs: 500
traffic:
  rate: 29
  keys: { count: 86, popularity: { kind: uniform } }
  sizes: { kind: lognormal, medianBytes: 47134, sigma: 1.5, maxBytes: 262144 }
  mix:
    get: 1
    put: 6
    head: 3
    list: 3
    getRange: 2
    putIfAbsent: 3
    putIfMatch: 2
    deleteIfMatch: 2
    copyIfAbsent: 2
  clients: 5
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: set-weight, target: data-1, weight: 0.2, at: 0 }
  - { kind: duplicate, target: all, duration: 2317, rate: 0.05, withinMs: 1000, at: 4494 }
