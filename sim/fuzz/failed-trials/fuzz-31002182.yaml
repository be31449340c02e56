# A copy about to be dropped was taken for a leftover.
name: fuzz-31002182
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 25000
cluster:
  zones: [ a, b, c, d ]
  racksPerZone: 2
  data: { count: 5, disk: { capacity: 4294967296 }, standby: 2 }
  gateways: { count: 1 }
  metadata: { count: 3 }
  clients: { count: 2 }
  network: { lossRate: 0.02, latency: { cross-zone: { kind: lognormal, meanMs: 15, sigma: 1 } } }
  replication: 3
  writeQuorum: 2
  partitions: 8
  placement: { name: tiered-replication, options: { unequalWeights: ignore } }
  rebalancer: goals
  settings:
    client:
      blockBytes: 65536
      parallelBlocks: 4
      deadlineMs: 3000
      gatewayTimeoutMs: 400
      maxAttempts: 2
      retryBudget: { ratio: 1, burst: 10 }
      metadataTimeoutMs: 100
      hedge: { quantile: 0.5, maxExtra: 0.05, burst: 20 }
      metadataReads: any
    gateway:
      attemptTimeoutMs: 1000
      writeTimeoutMs: 1000
      maxAttempts: 3
      retryBudget: { ratio: 0.2, burst: 100 }
      retryBackoff: { baseMs: 0 }
      confirmEveryMs: 500
      maxInFlight: 16
      middleware: [ deadline, max-in-flight, max-per-client, max-body ]
      deadlineMarginMs: 50
      maxInFlightPerClient: 256
      adaptiveConcurrency: { initialLimit: 100, minLimit: 4, windowRequests: 50 }
      accessLog: { everyNth: 1, entries: 1 }
    dataNode:
      scrubPassMs: 1000
      scrubBytesPerSecond: 35132922
      scrubWindowBytes: 262144
      scrubCheckpointMs: 200
      scrubPatienceMs: 20
      yieldAboveInFlight: 4
      leaseGuards: reads-and-writes
    metadata:
      heartbeatMs: 1000
      leaseMs: 4000
      suspectAfterMs: 3000
      downAfterMs: 5000
      replaceAfterMs: 12000
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 500
      orphans: { graceMs: 6000, mismatchMs: 500, everyMs: 5000, perRound: 2 }
      flapHoldMs: 500
      safeMode: { share: 1, limitMs: 30000 }
      suspicion: { peers: 3, windowMs: 5000, holdMs: 5000 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 2
        errorShare: 0.5
        leastAttempts: 2
        windows: 2
        holdMs: 500
traffic:
  rate: 64
  keys: { count: 11, popularity: { kind: uniform } }
  sizes: { kind: fixed, bytes: 180667 }
  mix: { get: 4, put: 2, head: 3, list: 3, copy: 3, getRange: 3, listFolders: 1 }
  clients: 16
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: set-weight, target: data-5, weight: 0.2, at: 0 }
  - { kind: slow-cpu, target: [ metadata-2 ], duration: 43, factor: 10, at: 2545 }
  - { kind: clog, target: [ metadata-2, data-5 ], duration: 338, at: 4155 }
  - { kind: clock-jump, target: role:gateway, duration: 238, byMs: -3600000, at: 4488 }
  - { kind: write-errors, target: [ data-3, data-1 ], duration: 108, rate: 0.001, at: 6342 }
  - { kind: isolate, target: [ gateway-1 ], duration: 3012, at: 6570 }
  - { kind: lying-sync, target: data-5, duration: 541, at: 8915 }
  - { kind: crash, target: data-5, duration: 905, mode: machine, at: 8942 }
  - { kind: drain, target: data-5, at: 9580 }
  - {
      kind: partition,
      target: [ data-3 ],
      other: [ client-2, data-4, metadata-1, data-2, metadata-3, metadata-2, client-1, data-1, gateway-1 ],
      duration: 98,
      at: 12135
    }
  - {
      kind: partition,
      target: [ data-3, client-1, metadata-3, data-1 ],
      other: [ data-4, client-2, metadata-1, metadata-2, gateway-1, data-2 ],
      duration: 31,
      at: 13238
    }
  - { kind: reorder, target: role:metadata, duration: 906, rate: 0.2, withinMs: 20, at: 13307 }
