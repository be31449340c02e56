# A partly written Raft log file cut off the entries of the file before it.
name: fuzz-372652527
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 25000
cluster:
  zones: [ a, b ]
  data: { count: 4, disk: { capacity: 4294967296 }, standby: 3 }
  gateways: { count: 2 }
  metadata: { count: 3 }
  clients: { count: 3 }
  network: { lossRate: 0.005, latency: { cross-zone: { kind: lognormal, meanMs: 15, sigma: 1 } } }
  replication: 1
  writeQuorum: 1
  partitions: 16
  rebalancer: placement-target
  settings:
    client:
      blockBytes: 65536
      parallelBlocks: 3
      deadlineMs: 5000
      gatewayTimeoutMs: 1200
      maxAttempts: 3
      retryBudget: { ratio: 1, burst: 100 }
      metadataTimeoutMs: 100
      cacheBytes: 104763
      cachedBodyBytes: 81508
      metadataReads: any
    gateway:
      attemptTimeoutMs: 250
      writeTimeoutMs: 1000
      maxAttempts: 4
      retryBudget: { ratio: 0.2, burst: 100 }
      retryBackoff: { baseMs: 5 }
      confirmEveryMs: 500
      maxInFlight: 4096
    dataNode:
      scrubPassMs: 5000
      scrubBytesPerSecond: 1901814
      scrubWindowBytes: 262144
      scrubCheckpointMs: 3000
      scrubPatienceMs: 1000
      yieldAboveInFlight: 4
      leaseGuards: reads-and-writes
    metadata:
      heartbeatMs: 250
      leaseMs: 1000
      suspectAfterMs: 700
      downAfterMs: 1200
      replaceAfterMs: 2500
      garbageGraceMs: 20000
      tombstoneMs: 60000
      dropGraceMs: 3000
      snapshotBytes: 2360
      tokenRevisions: 84
      transfers:
        repairs: 7
        moves: 2
        perNode: 1
        bytesPerSecond: 6107659
        attempts: 2
        silenceMs: 10000
        backoffMs: 500
        clientP99LimitMs: 5
      settleMs: 200
      hysteresisMs: 5000
      flapHoldMs: 5000
      safeMode: { share: 0.5, limitMs: 30000 }
      suspicion: { peers: 1, windowMs: 1000, holdMs: 500 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 20
        errorShare: 0.5
        leastAttempts: 8
        windows: 3
        holdMs: 10000
traffic:
  rate: 45
  keys: { count: 3, popularity: { kind: uniform } }
  sizes: { kind: fixed, bytes: 12 }
  mix: { get: 3, put: 6, head: 1, delete: 2, copy: 1, getRange: 3 }
  clients: 13
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: set-weight, target: data-2, weight: 4, at: 0 }
  - { kind: write-errors, target: [ metadata-1, metadata-2 ], duration: 10480, rate: 0.5, at: 3543 }
  - { kind: add-nodes, target: data-5, at: 3840 }
  - {
      kind: restart-storm,
      target: [ gateway-2, metadata-1, data-3 ],
      duration: 54,
      upMs: 2000,
      downMs: 5,
      at: 6973
    }
  - { kind: full-disk, target: [ metadata-1, metadata-3, metadata-2 ], duration: 43, freeBytes: 300000, at: 7270 }
  - { kind: set-weight, target: data-3, weight: 0.2, at: 8075 }
  - { kind: pause-moves, duration: 901, what: repair, at: 8565 }
  - { kind: clog, target: zone:a, duration: 558, at: 8915 }
  - { kind: add-nodes, target: data-6, at: 8933 }
  - { kind: crash, target: leader, duration: 2769, mode: process, at: 9090 }
  - { kind: isolate, target: leader, duration: 369, at: 12905 }
  - { kind: slow-cpu, target: [ gateway-2 ], duration: 116, factor: 10, at: 18225 }
  - { kind: packet-loss, target: all, duration: 33, rate: 0.8, at: 18313 }
