# A half-open circuit never closed, because the client cancelled each of its probes.
name: fuzz-526299832
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 8000
cluster:
  zones: [ a, b ]
  data:
    count: 8
    disk: { capacity: 4294967296, queueDepth: 16 }
    overrides: { data-1: { weight: 2 }, data-6: { weight: 0.5 }, data-7: { weight: 3 } }
  gateways: { count: 1 }
  metadata: { count: 1 }
  clients: { count: 3 }
  network: { latency: { cross-zone: { kind: lognormal, meanMs: 3, sigma: 1 } } }
  replication: 1
  writeQuorum: 1
  partitions: 4
  layout: fixed
  placement: directory
  rebalancer: leaseholders
  settings:
    client:
      cacheBytes: 111685
      cachedBodyBytes: 107
      hedge: { quantile: 0.9, maxExtra: 0.05, burst: 20 }
      metadataReads: any
      blockBytes: 16384
    gateway:
      outlierEjection:
        intervalMs: 2000
        baseEjectionMs: 5000
        maxEjectedShare: 0.1
        consecutiveFaults: 0
        failureShare: { threshold: 1, minimumRequests: 5, minimumBackends: 2 }
      circuitBreaker: { consecutiveFaults: 1, failureShare: 0.2, minimumCalls: 20, openMs: 3000, probes: 1 }
      backendLimits: { maxRequests: 1024, maxRetries: 0 }
      slowStart: { windowMs: 500, aggression: 2 }
      panicShare: 0.7
    dataNode:
      segmentBytes: 717429
      compactionLiveShare: 0.5
      compactionPatienceMs: 5
      scanWindowBytes: 262144
      transferWindow: 2
      transferTimeoutMs: 5000
      transferRounds: 2
      maxCopiesOut: 1
      unreachableMs: 10000
      scrubPassMs: 5000
      scrubBytesPerSecond: 1745362
      scrubWindowBytes: 262144
      scrubCheckpointMs: 200
      scrubPatienceMs: 20
      yieldAboveInFlight: 4
    metadata:
      heartbeatMs: 500
      leaseMs: 2000
      suspectAfterMs: 1500
      downAfterMs: 2500
      replaceAfterMs: 6000
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 500
traffic:
  rate: 77
  keys: { count: 1, popularity: { kind: uniform } }
  sizes: { kind: lognormal, medianBytes: 64238, sigma: 1.5, maxBytes: 262144 }
  mix: { putRange: 4, get: 6, put: 4, list: 1, copy: 3, deleteIfMatch: 1 }
  clients: 16
variants: { all: {} }
seeds: 1
convergeWithin: 120000
checks: { linearizability: all }
faults:
  - { kind: set-weight, target: data-3, weight: 1, at: 0 }
  - { kind: slow-cpu, target: zone:a, duration: 26, factor: 200, at: 938 }
  - { kind: crash, target: [ gateway-1 ], duration: 171, mode: machine, at: 1089 }
  - { kind: pause-moves, duration: 4640, what: rebalance, at: 1122 }
  - { kind: majority-ring, target: role:data, duration: 67, at: 2091 }
  - { kind: bandwidth-limit, target: [ data-3, gateway-1 ], duration: 297, bytesPerS: 10000000, at: 3021 }
  - { kind: isolate, target: [ metadata-1 ], duration: 28, at: 3374 }
  - { kind: pause-moves, duration: 229, what: repair, at: 3474 }
  - { kind: flap, target: zone:a, duration: 2640, downMs: 2068, upMs: 23, at: 3743 }
  - { kind: disk-stalls, target: [ metadata-1 ], duration: 759, everyMs: 1000, stallMs: 20, at: 3777 }
  - { kind: flap, target: [ metadata-1 ], duration: 754, downMs: 371, upMs: 62, at: 4482 }
  - { kind: bandwidth-limit, target: [ metadata-1 ], duration: 37, bytesPerS: 300000, at: 4813 }
