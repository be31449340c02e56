# Half of an exchange began while the hysteresis held the other half back.
name: fuzz-77
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 15000
cluster:
  zones: [ a, b, c ]
  data:
    count: 7
    disk: { capacity: 4294967296, queueDepth: 16 }
    standby: 2
    overrides:
      data-1: { weight: 3 }
      data-2: { weight: 0.5 }
      data-3: { weight: 2 }
      data-6: { weight: 2 }
  gateways: { count: 1 }
  metadata: { count: 5 }
  clients: { count: 2 }
  network: { latency: { cross-zone: { kind: lognormal, meanMs: 3, sigma: 1 } } }
  replication: 3
  writeQuorum: 3
  partitions: 4
  placement: hash-slots
  rebalancer: goals
  settings:
    client:
      blockBytes: 16384
      parallelBlocks: 4
      deadlineMs: 5000
      gatewayTimeoutMs: 1200
      maxAttempts: 1
      retryBudget: { ratio: 1, burst: 100 }
      metadataTimeoutMs: 100
      cacheBytes: 19307
      cachedBodyBytes: 1188
      hedge: { quantile: 0.9, maxExtra: 0.05, burst: 1 }
      metadataReads: any
    gateway:
      attemptTimeoutMs: 50
      writeTimeoutMs: 150
      maxAttempts: 4
      retryBudget: { ratio: 0.2, burst: 100 }
      retryBackoff: { baseMs: 5 }
      confirmEveryMs: 500
      maxInFlight: 4096
      outlierEjection:
        intervalMs: 2000
        baseEjectionMs: 500
        maxEjectedShare: 1
        consecutiveFaults: 0
        failureShare: { threshold: 0.3, minimumRequests: 5, minimumBackends: 2 }
      circuitBreaker: { consecutiveFaults: 1, failureShare: 0.2, minimumCalls: 2, openMs: 200, probes: 3 }
      backendLimits: { maxRequests: 1024, maxRetries: 0 }
      passiveHealth: { maxFails: 1, failTimeoutMs: 500, countTimeouts: true }
    dataNode: {}
    metadata:
      heartbeatMs: 500
      leaseMs: 2000
      suspectAfterMs: 1500
      downAfterMs: 2500
      replaceAfterMs: 6000
      garbageGraceMs: 20000
      tombstoneMs: 20000
      dropGraceMs: 500
      snapshotBytes: 8159
      tokenRevisions: 73
      flapHoldMs: 5000
      safeMode: { share: 0.5, limitMs: 30000 }
      suspicion: { peers: 2, windowMs: 5000, holdMs: 500 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 2
        errorShare: 0.5
        leastAttempts: 2
        windows: 3
        holdMs: 10000
traffic:
  rate: 61
  keys: { count: 18, popularity: { kind: zipf, exponent: 0.9 } }
  sizes: { kind: fixed, bytes: 8 }
  mix: { get: 3, put: 3, delete: 1, list: 3, getRange: 1, putIfAbsent: 3, copyIfAbsent: 2 }
  clients: 15
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: isolate, target: [ metadata-3 ], duration: 97, at: 1317 }
  - { kind: clog, target: zone:c, duration: 122, at: 2241 }
  - { kind: leave, target: data-3, at: 2619 }
  - { kind: set-weight, target: data-2, weight: 4, at: 5654 }
  - { kind: foreign-disk, target: data-4, other: data-2, duration: 3277, at: 6158 }
