# The read-back began before a block that a restart had dropped was repaired.
name: fuzz-63008465
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 15000
cluster:
  zones: [ a, b, c, d ]
  data:
    count: 8
    disk: { capacity: 4294967296 }
    standby: 1
    overrides: { data-1: { weight: 0.5 }, data-6: { weight: 3 } }
  gateways: { count: 2 }
  metadata: { count: 5 }
  clients: { count: 4 }
  replication: 3
  writeQuorum: 2
  partitions: 32
  balancer: maglev
  placement: crush
  rebalancer: goals
  settings:
    client: { blockBytes: 16384 }
    gateway:
      outlierEjection:
        intervalMs: 2000
        baseEjectionMs: 500
        maxEjectedShare: 1
        consecutiveFaults: 5
        failureShare: { threshold: 0.3, minimumRequests: 5, minimumBackends: 2 }
      circuitBreaker: { consecutiveFaults: 5, failureShare: 1, minimumCalls: 20, openMs: 200, probes: 2 }
      backendLimits: { maxRequests: 8, maxRetries: 0 }
      slowStart: { windowMs: 500, aggression: 2 }
      panicShare: 0.7
      passiveHealth: { maxFails: 1, failTimeoutMs: 500, countTimeouts: false }
      middleware: [ max-per-client, max-in-flight, deadline, adaptive-concurrency ]
      deadlineMarginMs: 0
      maxInFlightPerClient: 16
      adaptiveConcurrency: { initialLimit: 100, minLimit: 4, windowRequests: 50 }
      accessLog: { everyNth: 1, entries: 64 }
    dataNode: { leaseGuards: reads-and-writes }
    metadata:
      heartbeatMs: 250
      leaseMs: 1000
      suspectAfterMs: 700
      downAfterMs: 1200
      replaceAfterMs: 2500
      garbageGraceMs: 10000
      tombstoneMs: 20000
      dropGraceMs: 3000
      transfers:
        repairs: 1
        moves: 1
        perNode: 3
        bytesPerSecond: 26164640
        attempts: 1
        silenceMs: 10000
        backoffMs: 3000
        clientP99LimitMs: 250
      settleMs: 2000
      hysteresisMs: 60000
traffic:
  rate: 21
  arrivals: { kind: constant }
  keys: { count: 73, popularity: { kind: zipf, exponent: 0.9 } }
  sizes: { kind: lognormal, medianBytes: 29285, sigma: 1.5, maxBytes: 262144 }
  mix:
    putMultipart: 2
    get: 6
    put: 3
    head: 2
    delete: 3
    getRange: 2
    putIfAbsent: 1
    putIfMatch: 1
    listFolders: 2
  clients: 7
variants: { all: {} }
seeds: 1
convergeWithin: 120000
checks: { linearizability: all }
faults:
  - { kind: clock-jump, target: leader, duration: 3281, byMs: 3600000, at: 1160 }
  - { kind: misdirected-write, target: data-5, writes: 6, sectorBytes: 512, at: 3973 }
  - {
      kind: partition,
      target:
        [
          metadata-4,
          data-7,
          metadata-1,
          client-2,
          data-4,
          data-2,
          metadata-5,
          data-6,
          client-3,
          gateway-1,
          metadata-2,
          data-1,
          data-5
        ],
      other: [ gateway-2 ],
      duration: 107,
      at: 5181
    }
  - { kind: bridge, target: role:data, duration: 5439, at: 6242 }
  - {
      kind: partition,
      target: [ metadata-2, data-7 ],
      other:
        [
          data-3,
          client-2,
          gateway-2,
          gateway-1,
          metadata-3,
          data-4,
          data-6,
          data-5,
          data-8,
          metadata-4,
          client-1,
          data-1,
          data-2,
          metadata-1,
          client-3,
          client-4,
          metadata-5
        ],
      duration: 173,
      at: 7670
    }
  - { kind: crash, target: [ metadata-5 ], duration: 3891, mode: machine, at: 7869 }
  - { kind: restart-storm, target: role:data, duration: 4658, upMs: 2000, downMs: 5, at: 8237 }
  - { kind: set-weight, target: data-7, weight: 4, at: 10137 }
  - {
      kind: reorder,
      target: [ metadata-1, metadata-3, metadata-5, metadata-4, metadata-2 ],
      duration: 158,
      rate: 0.02,
      withinMs: 300,
      at: 10557
    }
  - { kind: duplicate, target: all, duration: 1482, rate: 0.5, withinMs: 1000, at: 11040 }
