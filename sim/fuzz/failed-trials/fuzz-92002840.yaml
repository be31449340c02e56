# The log of a single member ignored a failed sync while its disk was full.
name: fuzz-92002840
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 15000
cluster:
  zones: [ a, b, c ]
  racksPerZone: 3
  data:
    count: 4
    disk: { capacity: 4294967296 }
    standby: 3
    overrides: { data-2: { weight: 0.5 }, data-4: { weight: 3 } }
  gateways: { count: 3 }
  metadata: { count: 1 }
  clients: { count: 3 }
  network: { lossRate: 0.0005, latency: { cross-zone: { kind: lognormal, meanMs: 3, sigma: 1 } } }
  replication: 1
  writeQuorum: 1
  partitions: 8
  layout: fixed
  placement: { name: power, options: { unequalWeights: ignore } }
  settings:
    client: { cacheBytes: 44346, cachedBodyBytes: 47491 }
    gateway:
      attemptTimeoutMs: 50
      writeTimeoutMs: 1000
      maxAttempts: 4
      retryBudget: { ratio: 1, burst: 10 }
      retryBackoff: { baseMs: 0 }
      confirmEveryMs: 500
      maxInFlight: 16
      middleware: []
      deadlineMarginMs: 50
      maxInFlightPerClient: 256
      adaptiveConcurrency: { initialLimit: 100, minLimit: 4, windowRequests: 5 }
      accessLog: { everyNth: 1, entries: 64 }
    dataNode:
      segmentBytes: 206850
      compactionLiveShare: 0
      compactionPatienceMs: 50
      scanWindowBytes: 262144
      transferWindow: 1
      transferTimeoutMs: 500
      transferRounds: 1
      maxCopiesOut: 1
      unreachableMs: 1000
    metadata:
      heartbeatMs: 500
      leaseMs: 2000
      suspectAfterMs: 1500
      downAfterMs: 2500
      replaceAfterMs: 6000
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 500
      orphans: { graceMs: 10000, mismatchMs: 3000, everyMs: 5000, perRound: 1 }
traffic:
  rate: 76
  keys: { count: 25, popularity: { kind: zipf, exponent: 1.3 } }
  sizes: { kind: fixed, bytes: 129 }
  mix:
    get: 3
    put: 6
    delete: 1
    list: 3
    copy: 1
    putIfAbsent: 1
    putIfMatch: 3
    deleteIfMatch: 2
    copyIfAbsent: 1
    listFolders: 1
  clients: 12
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: full-disk, target: [ data-2, data-1 ], duration: 988, freeBytes: 20000, at: 3648 }
  - { kind: slow-cpu, target: zone:b, duration: 1215, factor: 10, at: 4887 }
  - { kind: full-disk, target: [ metadata-1 ], duration: 5176, freeBytes: 20000, at: 5181 }
  - { kind: bandwidth-limit, target: [ data-2 ], duration: 479, bytesPerS: 10000000, at: 6200 }
  - { kind: packet-loss, target: all, duration: 63, rate: 0.8, at: 8856 }
  - { kind: sync-failure, target: [ metadata-1 ], duration: 205, at: 9507 }
  - { kind: sync-failure, target: [ metadata-1 ], duration: 53, at: 10778 }
  - { kind: partition, target: [ gateway-1, data-2 ], other: [ data-1 ], duration: 479, at: 11093 }
