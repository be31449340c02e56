# A disk stall outlasted its fault by ten seconds.
name: fuzz-52000682
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 25000
cluster:
  zones: [ a, b, c ]
  data: { count: 5, disk: { capacity: 4294967296 } }
  gateways: { count: 3 }
  metadata: { count: 3 }
  clients: { count: 1 }
  network: { latency: { cross-zone: { kind: lognormal, meanMs: 15, sigma: 1 } } }
  replication: 3
  writeQuorum: 3
  partitions: 16
  placement: { name: jump, options: { unequalWeights: ignore } }
  rebalancer: threshold
  settings:
    client:
      cacheBytes: 33716
      cachedBodyBytes: 53661
      hedge: { quantile: 0.5, maxExtra: 1, burst: 1 }
      metadataReads: any
    gateway:
      attemptTimeoutMs: 250
      writeTimeoutMs: 150
      maxAttempts: 4
      retryBudget: { ratio: 0.2, burst: 10 }
      retryBackoff: { baseMs: 5 }
      confirmEveryMs: 50
      maxInFlight: 16
    dataNode:
      scrubPassMs: 5000
      scrubBytesPerSecond: 200727
      scrubWindowBytes: 4096
      scrubCheckpointMs: 3000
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
      orphans: { graceMs: 6000, mismatchMs: 3000, everyMs: 5000, perRound: 4 }
      transfers:
        repairs: 3
        moves: 2
        perNode: 2
        bytesPerSecond: 56600211
        attempts: 2
        silenceMs: 3000
        backoffMs: 500
        clientP99LimitMs: 5
      settleMs: 2000
      hysteresisMs: 5000
traffic:
  rate: 10
  keys: { count: 20, popularity: { kind: uniform } }
  sizes: { kind: fixed, bytes: 4 }
  mix: { get: 2, put: 4, list: 1, copy: 3, getRange: 2, putIfAbsent: 3, copyIfAbsent: 3 }
  clients: 10
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: set-weight, target: data-2, weight: 4, at: 0 }
  - { kind: clog, target: leader, duration: 3728, at: 2773 }
  - { kind: corrupt-messages, target: role:data, duration: 158, rate: 0.02, at: 4715 }
  - { kind: packet-loss, target: all, duration: 2452, rate: 0.05, at: 5415 }
  - { kind: isolate, target: leader, duration: 6662, at: 6745 }
  - { kind: corrupt-messages, target: [ metadata-3 ], duration: 1067, rate: 0.02, at: 11645 }
  - { kind: slow-cpu, target: leader, duration: 53, factor: 10, at: 11785 }
  - { kind: full-disk, target: [ metadata-3 ], duration: 58, freeBytes: 300000, at: 12590 }
  - { kind: misdirected-write, target: metadata-3, writes: 5, sectorBytes: 512, at: 13710 }
  - {
      kind: disk-stalls,
      target: [ metadata-1, metadata-3, metadata-2 ],
      duration: 135,
      everyMs: 50,
      stallMs: 3000,
      at: 14742
    }
  - { kind: flap, target: role:metadata, duration: 260, downMs: 1123, upMs: 429, at: 16055 }
  - { kind: lying-sync, target: data-4, duration: 160, at: 17525 }
  - { kind: crash, target: data-4, duration: 1313, mode: machine, at: 17534 }
