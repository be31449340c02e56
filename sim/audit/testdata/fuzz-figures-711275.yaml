name: fuzz-figures-711275
question: Do the figures obey their laws?
hypothesis: They do.
duration: 6000
warmup: 0
fill: bulk
cluster:
  zones: [ a ]
  racksPerZone: 1
  data: { count: 7, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 3 }
  clients: { count: 1 }
  partitions: 16
  code: "2"
  stored: none
  placement: crush
  rebalancer: placement-target
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: set-weight, target: data-7, weight: 2, at: 415 }
  - { kind: crash, target: hottest, mode: process, at: 1601 }
  - { kind: packet-loss, target: data-7, rate: 0.1, duration: 1968, at: 5990 }
variants: { drawn: {} }
seeds: 1
