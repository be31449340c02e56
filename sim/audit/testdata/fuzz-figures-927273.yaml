name: fuzz-figures-927273
question: Do the figures obey their laws?
hypothesis: They do.
duration: 20000
warmup: 5000
fill: bulk
cluster:
  zones: [ a, b, c ]
  racksPerZone: 3
  data: { count: 6, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 3 }
  clients: { count: 1 }
  partitions: 32
  code: 2+2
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
  - { kind: drain, target: data-1, at: 0 }
  - { kind: crash, target: hottest, mode: machine, at: 6598 }
  - { kind: wipe-disk, target: data-1, duration: 4144, at: 19597 }
variants: { drawn: {} }
seeds: 1
