# A leader that had crashed counted as deposed at the next election.
name: fuzz-lost-disks-64000027
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 15000
cluster:
  zones: [ a, b, c ]
  racksPerZone: 3
  data: { count: 5, disk: { capacity: 4294967296 }, standby: 3 }
  gateways: { count: 2 }
  metadata: { count: 3 }
  clients: { count: 3 }
  network: { lossRate: 0.02, latency: { cross-zone: { kind: lognormal, meanMs: 15, sigma: 1 } } }
  replication: 3
  writeQuorum: 2
  partitions: 16
  balancer: deterministic-aperture
  placement: swift-ring
  rebalancer: threshold
  settings:
    client: { cacheBytes: 25909, cachedBodyBytes: 215 }
    gateway:
      attemptTimeoutMs: 50
      writeTimeoutMs: 150
      maxAttempts: 4
      retryBudget: { ratio: 1, burst: 10 }
      retryBackoff: { baseMs: 5 }
      confirmEveryMs: 50
      maxInFlight: 4096
    dataNode:
      segmentBytes: 173878
      compactionLiveShare: 0
      compactionPatienceMs: 50
      scanWindowBytes: 262144
      transferWindow: 3
      transferTimeoutMs: 5000
      transferRounds: 1
      maxCopiesOut: 16
      unreachableMs: 1000
      scrubPassMs: 1000
      scrubBytesPerSecond: 19887180
      scrubWindowBytes: 262144
      scrubCheckpointMs: 200
      scrubPatienceMs: 20
      yieldAboveInFlight: 4
      leaseGuards: reads-and-writes
    metadata:
      heartbeatMs: 250
      leaseMs: 1000
      suspectAfterMs: 700
      downAfterMs: 1200
      replaceAfterMs: 2500
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 500
      snapshotBytes: 29017
      tokenRevisions: 1426
      listHistory: { versions: 5, ms: 500 }
      transfers:
        repairs: 5
        moves: 2
        perNode: 3
        bytesPerSecond: 78160322
        attempts: 1
        silenceMs: 10000
        backoffMs: 3000
        clientP99LimitMs: 250
      settleMs: 2000
      hysteresisMs: 5000
      flapHoldMs: 5000
      safeMode: { share: 1, limitMs: 30000 }
      suspicion: { peers: 3, windowMs: 5000, holdMs: 500 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 20
        errorShare: 0.5
        leastAttempts: 8
        windows: 2
        holdMs: 500
traffic:
  rate: 73
  keys: { count: 1, popularity: { kind: uniform } }
  sizes: { kind: fixed, bytes: 38205 }
  mix: { get: 2, put: 3, head: 1, getRange: 3, putIfAbsent: 3, deleteIfMatch: 3 }
  clients: 6
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: slow-disk, target: [ data-2 ], duration: 3471, factor: 50, at: 1160 }
  - { kind: wipe-disk, target: data-5, duration: 717, at: 3291 }
  - { kind: slow-disk, target: [ metadata-3, metadata-1 ], duration: 561, factor: 5, at: 4089 }
  - { kind: crash, target: data-5, mode: process, at: 4152 }
  - { kind: slow-disk, target: [ metadata-1, metadata-2 ], duration: 455, factor: 5, at: 5213 }
  - { kind: crash, target: [ metadata-2 ], duration: 6884, mode: process, at: 6179 }
  - { kind: wipe-disk, target: metadata-3, duration: 28, at: 7901 }
