# The shards on a foreign disk blocked those of the right position.
name: fuzz-codes-23
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 25000
cluster:
  zones: [ a, b, c ]
  data: { count: 4, disk: { capacity: 4294967296, queueDepth: 4 }, standby: 1 }
  gateways: { count: 3 }
  metadata: { count: 3 }
  clients: { count: 1 }
  network: { lossRate: 0.015, latency: { cross-zone: { kind: lognormal, meanMs: 15, sigma: 1 } } }
  replication: 4
  writeQuorum: 4
  partitions: 4
  layout: fixed
  balancer: prequal
  placement: hash-slots
  settings:
    client:
      blockBytes: 65536
      parallelBlocks: 3
      deadlineMs: 5000
      gatewayTimeoutMs: 400
      maxAttempts: 1
      retryBudget: { ratio: 0.1, burst: 10 }
      metadataTimeoutMs: 500
      hedge: { quantile: 0.5, maxExtra: 1, burst: 1 }
      metadataReads: any
    gateway: { shardReads: {} }
    dataNode: {}
    metadata:
      heartbeatMs: 500
      leaseMs: 2000
      suspectAfterMs: 1500
      downAfterMs: 2500
      replaceAfterMs: 6000
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 500
      snapshotBytes: 21657
      tokenRevisions: 162
      orphans: { graceMs: 6000, mismatchMs: 500, everyMs: 5000, perRound: 1 }
      flapHoldMs: 500
      safeMode: { share: 0.5, limitMs: 30000 }
      suspicion: { peers: 1, windowMs: 1000, holdMs: 500 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 20
        errorShare: 0.5
        leastAttempts: 8
        windows: 3
        holdMs: 500
  code: 3+1
  rebalancer: placement-target
traffic:
  rate: 10
  keys: { count: 38, popularity: { kind: uniform } }
  sizes: { kind: fixed, bytes: 18679 }
  mix: { get: 5, put: 4, list: 3, getRange: 3, putIfAbsent: 1, putIfMatch: 2, copyIfAbsent: 1 }
  clients: 4
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: slow-disk, target: [ data-3 ], duration: 8325, factor: 50, at: 4978 }
  - { kind: disk-bandwidth-limit, target: [ metadata-2 ], duration: 29, bytesPerS: 2000000, at: 8950 }
  - { kind: isolate, target: [ data-4 ], duration: 155, at: 11102 }
  - {
      kind: one-way-partition,
      target: [ gateway-3, gateway-1, metadata-3, data-4, client-1, gateway-2, data-3 ],
      other: [ metadata-1, metadata-2, data-1, data-2 ],
      duration: 4699,
      at: 12345
    }
  - { kind: add-nodes, target: data-5, at: 14795 }
  - { kind: clock-jump, target: zone:b, duration: 449, byMs: -5000, at: 15215 }
  - { kind: foreign-disk, target: data-2, other: data-1, duration: 64, at: 15530 }
