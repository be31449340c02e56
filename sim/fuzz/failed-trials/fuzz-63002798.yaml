# A map that was committed during an election was never reported.
name: fuzz-63002798
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 8000
cluster:
  zones: [ a, b, c, d ]
  data:
    count: 7
    disk: { capacity: 4294967296 }
    overrides: { data-3: { weight: 0.5 }, data-4: { weight: 3 }, data-5: { weight: 3 } }
  gateways: { count: 2 }
  metadata: { count: 5 }
  clients: { count: 1 }
  network: { lossRate: 0.0005, latency: { cross-zone: { kind: lognormal, meanMs: 15, sigma: 1 } } }
  replication: 3
  writeQuorum: 2
  partitions: 32
  balancer: prequal
  placement: { name: power, options: { unequalWeights: ignore } }
  rebalancer: greedy-exceptions
  settings:
    client:
      blockBytes: 65536
      parallelBlocks: 3
      deadlineMs: 3000
      gatewayTimeoutMs: 1200
      maxAttempts: 2
      retryBudget: { ratio: 0.1, burst: 10 }
      metadataTimeoutMs: 500
      cacheBytes: 17878
      cachedBodyBytes: 1784
    gateway:
      attemptTimeoutMs: 50
      writeTimeoutMs: 1000
      maxAttempts: 4
      retryBudget: { ratio: 1, burst: 10 }
      retryBackoff: { baseMs: 0 }
      confirmEveryMs: 500
      maxInFlight: 16
      outlierEjection:
        intervalMs: 2000
        baseEjectionMs: 500
        maxEjectedShare: 0.5
        consecutiveFaults: 5
        failureShare: { threshold: 0.3, minimumRequests: 5, minimumBackends: 2 }
      backendLimits: { maxRequests: 1024, maxRetries: 3 }
      slowStart: { windowMs: 500, aggression: 2 }
      panicShare: 0.7
      middleware: [ max-per-client, deadline, adaptive-concurrency, max-in-flight ]
      deadlineMarginMs: 0
      maxInFlightPerClient: 256
      adaptiveConcurrency: { initialLimit: 100, minLimit: 4, windowRequests: 50 }
      accessLog: { everyNth: 1, entries: 64 }
    dataNode: { leaseGuards: reads-and-writes }
    metadata:
      heartbeatMs: 500
      leaseMs: 2000
      suspectAfterMs: 1500
      downAfterMs: 2500
      replaceAfterMs: 6000
      garbageGraceMs: 20000
      tombstoneMs: 60000
      dropGraceMs: 500
      snapshotBytes: 25386
      tokenRevisions: 1382
      listHistory: { versions: 100, ms: 10000 }
      transfers:
        repairs: 4
        moves: 1
        perNode: 3
        bytesPerSecond: 42569473
        attempts: 1
        silenceMs: 10000
        backoffMs: 3000
        clientP99LimitMs: 250
      settleMs: 200
      hysteresisMs: 60000
traffic:
  rate: 166
  arrivals: { kind: constant }
  keys: { count: 11, popularity: { kind: uniform } }
  sizes: { kind: fixed, bytes: 19146 }
  mix:
    putRange: 4
    get: 5
    put: 6
    delete: 2
    copy: 1
    putIfAbsent: 3
    deleteIfMatch: 1
    copyIfAbsent: 3
  clients: 9
variants: { all: {} }
seeds: 1
convergeWithin: 120000
checks: { linearizability: all }
faults:
  - { kind: set-weight, target: data-1, weight: 0.2, at: 0 }
  - { kind: delay, target: [ data-4 ], duration: 3115, byMs: 20, jitterMs: 500, at: 2013 }
  - { kind: slow-cpu, target: [ gateway-2 ], duration: 3040, factor: 200, at: 2248 }
  - { kind: delay, target: [ metadata-3, metadata-1 ], duration: 1244, byMs: 0, jitterMs: 500, at: 2539 }
  - { kind: majority-ring, target: all, duration: 905, at: 3385 }
  - { kind: isolate, target: [ metadata-4 ], duration: 1203, at: 4432 }
  - {
      kind: write-errors,
      target: [ metadata-3, metadata-4, metadata-1, metadata-5, metadata-2 ],
      duration: 1306,
      rate: 0.5,
      at: 5406
    }
  - { kind: transfer-leader, target: metadata-1, at: 5731 }
