name: fuzz-figures-906417
question: Do the figures obey their laws?
hypothesis: They do.
duration: 20000
warmup: 5000
fill: bulk
cluster:
  zones: [ a, b, c ]
  racksPerZone: 3
  data: { count: 4, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 3 }
  clients: { count: 1 }
  partitions: 16
  code: "2"
  stored: none
  placement: ring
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
  - { kind: crash, target: hottest, mode: process, duration: 5223, at: 0 }
  - { kind: slow-disk, target: role:data, factor: 150, duration: 6346, at: 1001 }
  - { kind: drain, target: data-1, at: 19093 }
variants: { drawn: {} }
seeds: 1
