# A block that only a returned former owner held was answered as absent.
name: fuzz-98201319
question: Does the store keep its promises under these faults?
hypothesis: "Its answers are right, whenever they come: more may be broken than it must survive."
duration: 25000
cluster:
  zones: [ a, b, c ]
  racksPerZone: 3
  data: { count: 11, disk: { capacity: 4294967296 }, standby: 3 }
  gateways: { count: 2 }
  metadata: { count: 3 }
  clients: { count: 1 }
  network: { lossRate: 0.0005, latency: { cross-zone: { kind: lognormal, meanMs: 3, sigma: 1 } } }
  replication: 1
  writeQuorum: 1
  partitions: 8
  layout: fixed
  settings:
    client:
      cacheBytes: 14359
      cachedBodyBytes: 302
      hedge: { quantile: 0.9, maxExtra: 0.05, burst: 20 }
    gateway:
      panicShare: 0.7
      middleware: [ max-per-client, deadline, adaptive-concurrency, max-body, access-log ]
      deadlineMarginMs: 0
      maxInFlightPerClient: 16
      adaptiveConcurrency: { initialLimit: 100, minLimit: 4, windowRequests: 50 }
      accessLog: { everyNth: 1, entries: 64 }
    dataNode:
      segmentBytes: 3845312
      compactionLiveShare: 0.9
      compactionPatienceMs: 50
      scanWindowBytes: 4096
      transferWindow: 1
      transferTimeoutMs: 5000
      transferRounds: 2
      maxCopiesOut: 16
      unreachableMs: 10000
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
      snapshotBytes: 2179
      tokenRevisions: 4680
      listHistory: { versions: 5, ms: 500 }
      orphans: { graceMs: 10000, mismatchMs: 3000, everyMs: 1000, perRound: 4 }
traffic:
  rate: 8
  keys: { count: 14, popularity: { kind: zipf, exponent: 1.3 } }
  sizes: { kind: lognormal, medianBytes: 1509, sigma: 1.5, maxBytes: 262144 }
  mix: { get: 6, put: 2, head: 1, putIfMatch: 1, deleteIfMatch: 3, listFolders: 3 }
  clients: 8
variants: { safety: {} }
seeds: 1
convergeWithin: 120000
faults:
  - {
      kind: one-way-partition,
      target:
        [
          metadata-3,
          data-2,
          metadata-1,
          data-6,
          data-10,
          data-9,
          data-7,
          gateway-2,
          data-8,
          client-1,
          data-1,
          data-11,
          data-5,
          metadata-2
        ],
      other: [ data-3, gateway-1 ],
      duration: 126,
      at: 1460
    }
  - { kind: restart-storm, target: leader, duration: 23032, upMs: 30, downMs: 5, at: 1968 }
  - { kind: isolate, target: leader, duration: 16493, at: 4103 }
  - { kind: duplicate, target: all, duration: 6363, rate: 0.05, withinMs: 1000, at: 5853 }
  - { kind: transfer-leader, target: metadata-2, at: 6535 }
  - { kind: corrupt-messages, target: [ metadata-2, metadata-1 ], rate: 0.3, at: 7970 }
  - { kind: write-errors, target: [ metadata-3 ], duration: 15612, rate: 0.5, at: 9388 }
  - { kind: packet-loss, target: [ metadata-2 ], rate: 0.8, at: 12153 }
  - { kind: reorder, target: all, duration: 8146, rate: 0.2, withinMs: 20, at: 13360 }
  - {
      kind: one-way-partition,
      target:
        [
          data-5,
          client-1,
          data-6,
          data-8,
          data-11,
          data-3,
          metadata-2,
          gateway-1,
          data-2,
          data-10,
          metadata-3,
          data-1,
          data-9,
          data-4,
          data-7,
          metadata-1
        ],
      other: [ gateway-2 ],
      duration: 46,
      at: 16073
    }
  - { kind: slow-disk, target: [ metadata-2 ], duration: 2321, factor: 500, at: 18050 }
