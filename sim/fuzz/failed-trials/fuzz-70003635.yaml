# An extra copy for reads counted as a move back.
name: fuzz-70003635
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 25000
cluster:
  zones: [ a, b, c, d ]
  data:
    count: 4
    disk: { capacity: 4294967296 }
    standby: 1
    overrides: { data-1: { weight: 3 }, data-2: { weight: 0.5 }, data-3: { weight: 3 } }
  gateways: { count: 2 }
  metadata: { count: 1 }
  clients: { count: 4 }
  network: { latency: { cross-zone: { kind: lognormal, meanMs: 3, sigma: 1 } } }
  replication: 3
  writeQuorum: 1
  partitions: 4
  balancer: ketama
  rebalancer: hot-keys
  settings:
    client:
      blockBytes: 16384
      parallelBlocks: 4
      deadlineMs: 3000
      gatewayTimeoutMs: 400
      maxAttempts: 2
      retryBudget: { ratio: 1, burst: 100 }
      metadataTimeoutMs: 100
      hedge: { quantile: 0.5, maxExtra: 1, burst: 1 }
    gateway:
      attemptTimeoutMs: 1000
      writeTimeoutMs: 150
      maxAttempts: 3
      retryBudget: { ratio: 0.2, burst: 10 }
      retryBackoff: { baseMs: 5 }
      confirmEveryMs: 500
      maxInFlight: 16
      outlierEjection:
        intervalMs: 2000
        baseEjectionMs: 500
        maxEjectedShare: 0.1
        consecutiveFaults: 1
        failureShare: { threshold: 1, minimumRequests: 5, minimumBackends: 2 }
      panicShare: 0.3
      passiveHealth: { maxFails: 2, failTimeoutMs: 500, countTimeouts: true }
    dataNode:
      segmentBytes: 91830
      compactionLiveShare: 0.5
      compactionPatienceMs: 50
      scanWindowBytes: 262144
      transferWindow: 4
      transferTimeoutMs: 5000
      transferRounds: 1
      maxCopiesOut: 16
      unreachableMs: 1000
      scrubPassMs: 1000
      scrubBytesPerSecond: 39541484
      scrubWindowBytes: 262144
      scrubCheckpointMs: 200
      scrubPatienceMs: 1000
      yieldAboveInFlight: 0
    metadata:
      heartbeatMs: 1000
      leaseMs: 4000
      suspectAfterMs: 3000
      downAfterMs: 5000
      replaceAfterMs: 12000
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 500
      flapHoldMs: 5000
      safeMode: { share: 1, limitMs: 3000 }
      suspicion: { peers: 2, windowMs: 1000, holdMs: 500 }
      gray:
        slowFactor: 4
        slowLeastMs: 2
        errorShare: 0.1
        leastAttempts: 2
        windows: 1
        holdMs: 10000
traffic:
  rate: 48
  keys: { count: 3, popularity: { kind: zipf, exponent: 0.9 } }
  sizes: { kind: fixed, bytes: 135 }
  mix: { get: 4, put: 4, head: 2, getRange: 2, copyIfAbsent: 3 }
  clients: 2
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults: [ { kind: set-weight, target: data-3, weight: 0.2, at: 0 } ]
