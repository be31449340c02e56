# A draining node that was cut off left with the only copy of some blocks.
name: fuzz-70001306
question: Does the store keep its promises under these faults?
hypothesis: "Its answers are right, whenever they come: more may be broken than it must survive."
duration: 8000
cluster:
  zones: [ a, b, c ]
  racksPerZone: 2
  data: { count: 4, disk: { capacity: 4294967296 } }
  gateways: { count: 3 }
  metadata: { count: 3 }
  clients: { count: 4 }
  network: { latency: { cross-zone: { kind: lognormal, meanMs: 3, sigma: 1 } } }
  replication: 1
  writeQuorum: 1
  partitions: 32
  rebalancer: watermarks
  settings:
    client: { cacheBytes: 1421, cachedBodyBytes: 119892 }
    gateway:
      outlierEjection:
        intervalMs: 2000
        baseEjectionMs: 500
        maxEjectedShare: 1
        consecutiveFaults: 1
        failureShare: { threshold: 1, minimumRequests: 5, minimumBackends: 2 }
      slowStart: { windowMs: 500, aggression: 0.5 }
      passiveHealth: { maxFails: 1, failTimeoutMs: 10000, countTimeouts: false }
    dataNode:
      scrubPassMs: 1000
      scrubBytesPerSecond: 2770532
      scrubWindowBytes: 262144
      scrubCheckpointMs: 200
      scrubPatienceMs: 20
      yieldAboveInFlight: 0
      leaseGuards: reads-and-writes
    metadata:
      heartbeatMs: 500
      leaseMs: 2000
      suspectAfterMs: 1500
      downAfterMs: 2500
      replaceAfterMs: 6000
      garbageGraceMs: 20000
      tombstoneMs: 60000
      dropGraceMs: 3000
      listHistory: { versions: 0, ms: 10000 }
      flapHoldMs: 500
      safeMode: { share: 1, limitMs: 30000 }
      suspicion: { peers: 2, windowMs: 5000, holdMs: 500 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 20
        errorShare: 0.1
        leastAttempts: 2
        windows: 2
        holdMs: 500
traffic:
  rate: 179
  keys: { count: 29, popularity: { kind: zipf, exponent: 1.3 } }
  sizes: { kind: fixed, bytes: 4 }
  mix:
    get: 1
    put: 2
    head: 2
    delete: 1
    list: 2
    getRange: 2
    putIfAbsent: 1
    putIfMatch: 2
    deleteIfMatch: 1
    listFolders: 1
  clients: 14
variants: { safety: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: swizzle-clog, target: all, duration: 28, at: 1486 }
  - { kind: bridge, target: all, duration: 4052, at: 2214 }
  - { kind: flap, target: zone:c, duration: 5662, downMs: 529, upMs: 4400, at: 2338 }
  - { kind: drain, target: data-1, at: 2730 }
  - { kind: clock-drift, target: [ metadata-3, data-4, metadata-1 ], duration: 1427, rate: 1.04, at: 2886 }
  - { kind: bandwidth-limit, target: [ gateway-1 ], duration: 34, bytesPerS: 10000000, at: 4701 }
