# Moves were blamed for writes that came after their plan.
name: fuzz-63005686
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 8000
cluster:
  zones: [ a, b, c ]
  data:
    count: 3
    disk: { capacity: 4294967296 }
    overrides: { data-2: { weight: 0.5 }, data-3: { weight: 0.5 } }
  gateways: { count: 1 }
  metadata: { count: 3 }
  clients: { count: 1 }
  network: { latency: { cross-zone: { kind: lognormal, meanMs: 15, sigma: 1 } } }
  replication: 1
  writeQuorum: 1
  partitions: 16
  settings:
    client:
      blockBytes: 65536
      parallelBlocks: 2
      deadlineMs: 3000
      gatewayTimeoutMs: 1200
      maxAttempts: 1
      retryBudget: { ratio: 1, burst: 10 }
      metadataTimeoutMs: 500
      cacheBytes: 2062
      cachedBodyBytes: 840
      hedge: { quantile: 0.5, maxExtra: 0.05, burst: 1 }
      metadataReads: any
    gateway:
      backendLimits: { maxRequests: 8, maxRetries: 3 }
      passiveHealth: { maxFails: 1, failTimeoutMs: 500, countTimeouts: true }
      middleware: [ max-in-flight ]
      deadlineMarginMs: 0
      maxInFlightPerClient: 256
      adaptiveConcurrency: { initialLimit: 16, minLimit: 4, windowRequests: 50 }
      accessLog: { everyNth: 1, entries: 64 }
    dataNode: { leaseGuards: reads-and-writes }
    metadata:
      heartbeatMs: 500
      leaseMs: 2000
      suspectAfterMs: 1500
      downAfterMs: 2500
      replaceAfterMs: 6000
      garbageGraceMs: 10000
      tombstoneMs: 60000
      dropGraceMs: 3000
      flapHoldMs: 5000
      safeMode: { share: 0.5, limitMs: 3000 }
      suspicion: { peers: 2, windowMs: 5000, holdMs: 500 }
      gray:
        slowFactor: 4
        slowLeastMs: 2
        errorShare: 0.5
        leastAttempts: 2
        windows: 1
        holdMs: 10000
traffic:
  rate: 314
  keys: { count: 24, popularity: { kind: uniform } }
  sizes: { kind: lognormal, medianBytes: 10867, sigma: 1.5, maxBytes: 262144 }
  mix:
    get: 5
    put: 3
    head: 3
    list: 1
    copy: 3
    getRange: 2
    putIfAbsent: 3
    putIfMatch: 1
    deleteIfMatch: 3
    copyIfAbsent: 3
    listFolders: 3
  clients: 3
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: set-weight, target: data-2, weight: 1, at: 0 }
  - { kind: slow-cpu, target: role:metadata, duration: 95, factor: 10, at: 1027 }
  - {
      kind: bandwidth-limit,
      target: [ metadata-1, metadata-2, metadata-3 ],
      duration: 34,
      bytesPerS: 300000,
      at: 1139
    }
  - { kind: pause-moves, duration: 267, what: rebalance, at: 1806 }
  - { kind: read-errors, target: [ metadata-3, metadata-1 ], duration: 282, rate: 1, at: 1906 }
  - { kind: clock-drift, target: [ metadata-2 ], duration: 222, rate: 0.96, at: 4410 }
  - { kind: reorder, target: zone:b, duration: 1758, rate: 0.02, withinMs: 20, at: 5406 }
