# The time allowed for a scrub left out its seeks.
name: fuzz-63000836
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 15000
cluster:
  zones: [ a, b, c ]
  data:
    count: 9
    disk: { capacity: 4294967296 }
    standby: 2
    overrides:
      data-1: { weight: 2 }
      data-3: { weight: 3 }
      data-6: { weight: 2 }
      data-7: { weight: 0.5 }
      data-8: { weight: 3 }
  gateways: { count: 2 }
  metadata: { count: 3 }
  clients: { count: 1 }
  network: { lossRate: 0.02, latency: { cross-zone: { kind: lognormal, meanMs: 15, sigma: 1 } } }
  replication: 2
  writeQuorum: 2
  partitions: 4
  placement: swift-ring
  settings:
    client: { metadataReads: any, blockBytes: 16384 }
    gateway:
      outlierEjection:
        intervalMs: 2000
        baseEjectionMs: 5000
        maxEjectedShare: 0.5
        consecutiveFaults: 5
        failureShare: { threshold: 1, minimumRequests: 5, minimumBackends: 2 }
      circuitBreaker: { consecutiveFaults: 1, failureShare: 0.2, minimumCalls: 20, openMs: 3000, probes: 2 }
      slowStart: { windowMs: 500, aggression: 2 }
    dataNode:
      segmentBytes: 4097553
      compactionLiveShare: 0.5
      compactionPatienceMs: 50
      scanWindowBytes: 4096
      transferWindow: 3
      transferTimeoutMs: 5000
      transferRounds: 3
      maxCopiesOut: 16
      unreachableMs: 10000
      scrubPassMs: 1000
      scrubBytesPerSecond: 28853844
      scrubWindowBytes: 262144
      scrubCheckpointMs: 200
      scrubPatienceMs: 20
      yieldAboveInFlight: 4
      leaseGuards: reads-and-writes
    metadata:
      heartbeatMs: 500
      leaseMs: 2000
      suspectAfterMs: 1500
      downAfterMs: 2500
      replaceAfterMs: 6000
      garbageGraceMs: 6000
      tombstoneMs: 20000
      dropGraceMs: 3000
      snapshotBytes: 8228
      tokenRevisions: 5226
      listHistory: { versions: 100, ms: 500 }
      orphans: { graceMs: 6000, mismatchMs: 3000, everyMs: 5000, perRound: 4 }
      transfers:
        repairs: 8
        moves: 2
        perNode: 3
        bytesPerSecond: 10614582
        attempts: 3
        silenceMs: 10000
        backoffMs: 3000
        clientP99LimitMs: 250
      settleMs: 2000
      hysteresisMs: 60000
      flapHoldMs: 5000
      safeMode: { share: 1, limitMs: 30000 }
      suspicion: { peers: 3, windowMs: 1000, holdMs: 5000 }
      gray:
        slowFactor: 1.5
        slowLeastMs: 2
        errorShare: 0.1
        leastAttempts: 8
        windows: 2
        holdMs: 500
traffic:
  rate: 142
  arrivals: { kind: constant }
  keys: { count: 33, popularity: { kind: uniform } }
  sizes: { kind: fixed, bytes: 671 }
  mix:
    putMultipart: 2
    get: 2
    put: 5
    delete: 1
    list: 2
    copy: 2
    getRange: 2
    putIfAbsent: 3
    deleteIfMatch: 2
    listFolders: 1
  clients: 2
variants: { all: {} }
seeds: 1
convergeWithin: 120000
checks: { linearizability: all }
faults:
  - { kind: clog, target: [ gateway-2 ], duration: 1662, at: 2262 }
  - { kind: bit-rot, target: data-2, flips: 155, at: 3228 }
  - {
      kind: partition,
      target:
        [
          data-7,
          data-6,
          data-4,
          gateway-1,
          metadata-3,
          data-9,
          client-1,
          data-5,
          data-3,
          metadata-1,
          data-1,
          metadata-2,
          gateway-2
        ],
      other: [ data-2, data-8 ],
      duration: 173,
      at: 4814
    }
  - { kind: leave, target: data-4, at: 6546 }
  - { kind: clock-drift, target: [ metadata-3 ], duration: 380, rate: 0.96, at: 8195 }
  - { kind: clock-jump, target: [ data-5, data-2 ], duration: 1194, byMs: -5000, at: 8993 }
  - { kind: restart-storm, target: [ metadata-2 ], duration: 141, upMs: 300, downMs: 100, at: 10704 }
  - { kind: slow-cpu, target: [ gateway-2 ], duration: 892, factor: 200, at: 11009 }
