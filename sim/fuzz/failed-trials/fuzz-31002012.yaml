# Leases ran out where metadata took longer than a heartbeat’s interval to answer.
name: fuzz-31002012
question: Does the store keep its promises under these faults?
hypothesis: "Its answers are right, whenever they come: more may be broken than it must survive."
duration: 8000
cluster:
  zones: [ a, b, c, d ]
  racksPerZone: 3
  data:
    count: 4
    disk: { capacity: 4294967296 }
    standby: 3
    overrides:
      data-1: { weight: 2 }
      data-2: { weight: 0.5 }
      data-3: { weight: 2 }
      data-4: { weight: 2 }
  gateways: { count: 3 }
  metadata: { count: 3 }
  clients: { count: 3 }
  replication: 1
  writeQuorum: 1
  partitions: 16
  balancer: weighted-random
  placement: hash-slots
  rebalancer: watermarks
  settings:
    client: { hedge: { quantile: 0.5, maxExtra: 1, burst: 20 } }
    gateway:
      outlierEjection:
        intervalMs: 500
        baseEjectionMs: 500
        maxEjectedShare: 1
        consecutiveFaults: 1
        failureShare: { threshold: 0.3, minimumRequests: 5, minimumBackends: 2 }
      passiveHealth: { maxFails: 3, failTimeoutMs: 10000, countTimeouts: true }
      middleware: []
      deadlineMarginMs: 0
      maxInFlightPerClient: 16
      adaptiveConcurrency: { initialLimit: 16, minLimit: 4, windowRequests: 5 }
      accessLog: { everyNth: 1, entries: 1 }
    dataNode:
      segmentBytes: 69049
      compactionLiveShare: 0.9
      compactionPatienceMs: 5
      scanWindowBytes: 262144
      transferWindow: 2
      transferTimeoutMs: 500
      transferRounds: 3
      maxCopiesOut: 1
      unreachableMs: 10000
      scrubPassMs: 5000
      scrubBytesPerSecond: 65996849
      scrubWindowBytes: 262144
      scrubCheckpointMs: 3000
      scrubPatienceMs: 1000
      yieldAboveInFlight: 0
      leaseGuards: reads-and-writes
    metadata:
      heartbeatMs: 1000
      leaseMs: 4000
      suspectAfterMs: 3000
      downAfterMs: 5000
      replaceAfterMs: 12000
      garbageGraceMs: 20000
      tombstoneMs: 60000
      dropGraceMs: 500
traffic:
  rate: 132
  arrivals: { kind: constant }
  keys: { count: 3, popularity: { kind: uniform } }
  sizes: { kind: lognormal, medianBytes: 530, sigma: 1.5, maxBytes: 262144 }
  mix: { get: 2, put: 2, list: 1, copy: 2, putIfAbsent: 2, listFolders: 3 }
  clients: 7
variants: { safety: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: set-weight, target: data-3, weight: 0.2, at: 0 }
  - { kind: corrupt-messages, target: [ data-3, data-2 ], duration: 215, rate: 0.3, at: 3413 }
  - { kind: delay, target: role:metadata, byMs: 200, jitterMs: 50, at: 3603 }
