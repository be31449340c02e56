# Orphans were due on a node that metadata still held suspect for flapping.
name: fuzz-80003244
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 25000
cluster:
  zones: [ a, b, c, d ]
  racksPerZone: 2
  data:
    count: 3
    disk: { capacity: 4294967296 }
    standby: 2
    overrides: { data-1: { weight: 3 }, data-3: { weight: 3 } }
  gateways: { count: 3 }
  metadata: { count: 1 }
  clients: { count: 2 }
  network: { lossRate: 0.02 }
  replication: 2
  writeQuorum: 1
  partitions: 4
  balancer: maglev
  settings:
    client: { hedge: { quantile: 0.9, maxExtra: 1, burst: 20 } }
    gateway: {}
    dataNode:
      scrubPassMs: 1000
      scrubBytesPerSecond: 20644680
      scrubWindowBytes: 4096
      scrubCheckpointMs: 3000
      scrubPatienceMs: 20
      yieldAboveInFlight: 4
    metadata:
      heartbeatMs: 250
      leaseMs: 1000
      suspectAfterMs: 700
      downAfterMs: 1200
      replaceAfterMs: 2500
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 500
      snapshotBytes: 37020
      tokenRevisions: 91
      orphans: { graceMs: 10000, mismatchMs: 3000, everyMs: 5000, perRound: 3 }
      transfers:
        repairs: 8
        moves: 2
        perNode: 3
        bytesPerSecond: 8255025
        attempts: 3
        silenceMs: 10000
        backoffMs: 3000
        clientP99LimitMs: 5
      settleMs: 200
      hysteresisMs: 5000
traffic:
  rate: 83
  keys: { count: 55, popularity: { kind: zipf, exponent: 1.3 } }
  sizes: { kind: fixed, bytes: 901 }
  mix:
    get: 4
    put: 2
    delete: 1
    list: 3
    copy: 2
    getRange: 3
    putIfAbsent: 3
    deleteIfMatch: 3
    copyIfAbsent: 3
  clients: 12
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: flap, target: [ data-3, data-1 ], duration: 9031, downMs: 227, upMs: 83, at: 4908 }
  - { kind: delay, target: leader, duration: 440, byMs: 0, jitterMs: 50, at: 10525 }
  - {
      kind: partition,
      target: [ metadata-1, client-2, data-1, data-2, gateway-1 ],
      other: [ gateway-3, client-1, data-3, gateway-2 ],
      duration: 4593,
      at: 11295
    }
