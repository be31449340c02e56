# The fill gave up too early on a large object over a lossy network.
name: fuzz-91000439
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 25000
cluster:
  zones: [ a, b, c ]
  racksPerZone: 3
  data:
    count: 6
    disk: { capacity: 4294967296 }
    standby: 3
    overrides: { data-2: { weight: 2 }, data-4: { weight: 2 } }
  gateways: { count: 2 }
  metadata: { count: 3 }
  clients: { count: 2 }
  network: { lossRate: 0.02 }
  replication: 3
  writeQuorum: 3
  partitions: 32
  layout: fixed
  placement: { name: flip, options: { unequalWeights: ignore } }
  rebalancer: watermarks
  settings:
    client:
      blockBytes: 16384
      parallelBlocks: 3
      deadlineMs: 5000
      gatewayTimeoutMs: 400
      maxAttempts: 1
      retryBudget: { ratio: 0.1, burst: 10 }
      metadataTimeoutMs: 100
      cacheBytes: 921398
      cachedBodyBytes: 196025
      metadataReads: any
    gateway:
      circuitBreaker: { consecutiveFaults: 0, failureShare: 0.2, minimumCalls: 20, openMs: 3000, probes: 3 }
      backendLimits: { maxRequests: 1024, maxRetries: 3 }
      passiveHealth: { maxFails: 0, failTimeoutMs: 10000, countTimeouts: false }
      middleware: [ max-per-client, max-in-flight, access-log, max-body, adaptive-concurrency ]
      deadlineMarginMs: 50
      maxInFlightPerClient: 256
      adaptiveConcurrency: { initialLimit: 16, minLimit: 4, windowRequests: 50 }
      accessLog: { everyNth: 1, entries: 1 }
    dataNode:
      scrubPassMs: 5000
      scrubBytesPerSecond: 6079648
      scrubWindowBytes: 4096
      scrubCheckpointMs: 3000
      scrubPatienceMs: 1000
      yieldAboveInFlight: 4
    metadata:
      heartbeatMs: 500
      leaseMs: 2000
      suspectAfterMs: 1500
      downAfterMs: 2500
      replaceAfterMs: 6000
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 3000
      listHistory: { versions: 5, ms: 500 }
      transfers:
        repairs: 8
        moves: 3
        perNode: 3
        bytesPerSecond: 1283206
        attempts: 3
        silenceMs: 3000
        backoffMs: 500
        clientP99LimitMs: 250
      settleMs: 2000
      hysteresisMs: 60000
traffic:
  rate: 19
  keys: { count: 88, popularity: { kind: uniform } }
  sizes: { kind: lognormal, medianBytes: 12927, sigma: 1.5, maxBytes: 262144 }
  mix: { putMultipart: 2, get: 2, put: 5, putIfAbsent: 3, putIfMatch: 1, deleteIfMatch: 3 }
  clients: 5
variants: { all: {} }
seeds: 1
convergeWithin: 120000
checks: { linearizability: all }
faults:
  - { kind: lying-sync, target: data-1, duration: 11014, at: 1355 }
  - { kind: slow-disk, target: [ data-5, data-3 ], duration: 40, factor: 500, at: 1565 }
  - { kind: restart-storm, target: [ metadata-3 ], duration: 1846, upMs: 30, downMs: 100, at: 1565 }
  - { kind: bridge, target: role:metadata, duration: 1615, at: 2965 }
  - { kind: wipe-disk, target: data-1, duration: 68, at: 5048 }
  - { kind: pause, target: [ metadata-1 ], duration: 14519, at: 6290 }
  - { kind: crash, target: data-1, duration: 2602, mode: machine, at: 6663 }
  - { kind: leave, target: data-6, at: 8478 }
  - { kind: packet-loss, target: [ gateway-1 ], duration: 3349, rate: 0.8, at: 8565 }
  - { kind: corrupt-messages, target: all, duration: 8499, rate: 0.3, at: 9615 }
  - { kind: full-disk, target: [ data-5, data-2, data-1 ], duration: 88, freeBytes: 20000, at: 15320 }
  - {
      kind: partition,
      target: [ metadata-3 ],
      other:
        [
          gateway-1,
          metadata-2,
          data-2,
          data-1,
          data-5,
          data-3,
          data-4,
          metadata-1,
          client-1,
          client-2,
          gateway-2
        ],
      duration: 1394,
      at: 17158
    }
