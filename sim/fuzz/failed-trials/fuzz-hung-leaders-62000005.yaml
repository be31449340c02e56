# A slowed sync outlasted its fault by five seconds.
name: fuzz-hung-leaders-62000005
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 10000
cluster:
  zones: [ a, b ]
  data: { count: 4, disk: { capacity: 4294967296 }, standby: 0, overrides: {} }
  gateways: { count: 3 }
  metadata: { count: 3 }
  clients: { count: 1 }
  network: {}
  replication: 3
  writeQuorum: 2
  partitions: 4
  balancer: rendezvous
  settings:
    client:
      blockBytes: 16384
      parallelBlocks: 2
      deadlineMs: 5000
      gatewayTimeoutMs: 1200
      maxAttempts: 6
      retryBudget: { ratio: 1, burst: 10 }
      metadataTimeoutMs: 100
      hedge: { quantile: 0.5, maxExtra: 0.05, burst: 1 }
    gateway:
      outlierEjection:
        intervalMs: 2000
        baseEjectionMs: 5000
        maxEjectedShare: 0.5
        consecutiveFaults: 1
        failureShare: { threshold: 0.3, minimumRequests: 5, minimumBackends: 2 }
      circuitBreaker: { consecutiveFaults: 0, failureShare: 0.2, minimumCalls: 2, openMs: 200, probes: 1 }
      slowStart: { windowMs: 5000, aggression: 0.5 }
      panicShare: 0.3
    dataNode: {}
    metadata:
      heartbeatMs: 200
      leaseMs: 2500
      suspectAfterMs: 2500
      downAfterMs: 2600
      replaceAfterMs: 20000
      garbageGraceMs: 10000
      tombstoneMs: 60000
      dropGraceMs: 3000
      listHistory: { versions: 0, ms: 500 }
      flapHoldMs: 500
      safeMode: { share: 0.5, limitMs: 30000 }
      suspicion: { peers: 1, windowMs: 5000, holdMs: 500 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 2
        errorShare: 0.1
        leastAttempts: 2
        windows: 3
        holdMs: 10000
  placement: weighted-rendezvous
traffic:
  rate: 60
  keys: { count: 6 }
  sizes: { kind: fixed, bytes: 500 }
  mix:
    get: 1
    put: 2
    head: 1
    delete: 3
    list: 1
    getRange: 1
    deleteIfMatch: 3
    copyIfAbsent: 1
  clients: 6
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: slow-disk, target: leader, factor: 38031, duration: 1373, at: 3937 }
  - { kind: slow-disk, target: leader, factor: 33736, duration: 219, at: 4840 }
  - { kind: slow-disk, target: leader, factor: 28711, duration: 266, at: 5813 }
