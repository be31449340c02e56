# A full cluster was expected to repair.
name: fuzz-small-disks-64000060
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 10000
cluster:
  zones: [ a, b, c ]
  data: { count: 6, disk: { capacity: 8000000 }, standby: 1, overrides: {} }
  gateways: { count: 3 }
  metadata: { count: 3 }
  clients: { count: 2 }
  replication: 3
  writeQuorum: 2
  partitions: 32
  balancer: ketama
  placement: weighted-rendezvous
  rebalancer: watermarks
  settings:
    client:
      blockBytes: 16384
      parallelBlocks: 2
      deadlineMs: 5000
      gatewayTimeoutMs: 1200
      maxAttempts: 1
      retryBudget: { ratio: 1, burst: 10 }
      metadataTimeoutMs: 100
      cacheBytes: 13284
      cachedBodyBytes: 20025
      hedge: { quantile: 0.9, maxExtra: 1, burst: 20 }
      metadataReads: any
    gateway:
      panicShare: 0.7
      middleware: [ deadline, access-log, max-per-client ]
      deadlineMarginMs: 0
      maxInFlightPerClient: 256
      adaptiveConcurrency: { initialLimit: 100, minLimit: 4, windowRequests: 5 }
      accessLog: { everyNth: 1, entries: 64 }
    dataNode: { leaseGuards: reads-and-writes }
    metadata:
      heartbeatMs: 250
      leaseMs: 1000
      suspectAfterMs: 700
      downAfterMs: 1200
      replaceAfterMs: 2500
      garbageGraceMs: 20000
      tombstoneMs: 20000
      dropGraceMs: 500
  network: {}
traffic:
  rate: 30
  arrivals: { kind: constant }
  keys: { count: 160 }
  sizes: { kind: fixed, bytes: 65536 }
  mix: { get: 10, put: 1 }
  clients: 6
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: drain, target: data-6, at: 822 }
  - { kind: drain, target: data-5, at: 1291 }
  - { kind: set-weight, target: data-2, weight: 4, at: 1501 }
  - { kind: set-weight, target: data-4, weight: 1, at: 4560 }
  - { kind: set-weight, target: data-3, weight: 0.2, at: 5708 }
  - { kind: set-weight, target: data-2, weight: 4, at: 6891 }
