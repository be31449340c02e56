name: fuzz-figures-900809
question: Do the figures obey their laws?
hypothesis: They do.
duration: 12000
warmup: 3000
fill: bulk
cluster:
  zones: [ a, b, c ]
  racksPerZone: 3
  data: { count: 7, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 16
  code: 3+2
  stored: none
  placement: crush
  rebalancer: optimal
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: crash, target: data-7, mode: machine, duration: 3452, at: 1000 }
  - { kind: crash, target: data-1, mode: process, duration: 6769, at: 2407 }
  - { kind: slow-disk, target: data-3, factor: 150, duration: 6440, at: 11702 }
variants: { drawn: {} }
seeds: 1
