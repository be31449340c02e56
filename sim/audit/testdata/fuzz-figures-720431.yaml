name: fuzz-figures-720431
question: Do the figures obey their laws?
hypothesis: They do.
duration: 2000
warmup: 500
fill: bulk
cluster:
  zones: [ a, b, c ]
  racksPerZone: 1
  data: { count: 5, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 32
  code: "2"
  stored: 2000000000000
  placement: weighted-rendezvous
  rebalancer: goals
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: crash, target: hottest, mode: process, at: 0 }
  - { kind: crash, target: hottest, mode: process, duration: 259200000, at: 1001 }
  - { kind: wipe-disk, target: data-4, duration: 2000, at: 864000002 }
variants: { drawn: {} }
seeds: 1
