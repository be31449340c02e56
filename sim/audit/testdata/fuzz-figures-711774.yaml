name: fuzz-figures-711774
question: Do the figures obey their laws?
hypothesis: They do.
duration: 2000
warmup: 0
fill: bulk
cluster:
  zones: [ a, b, c ]
  racksPerZone: 1
  data: { count: 8, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 32
  code: 3+2
  stored: 3200000000000
  placement: crush
  rebalancer: placement-target
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic:
  rate: 30
  keys: { count: 80 }
  sizes: { kind: fixed, bytes: 65536 }
  mix: { get: 0.7, put: 0.3 }
faults:
  - { kind: crash, target: data-5, mode: machine, duration: 259200000, at: 1000 }
  - { kind: crash, target: rack:c/r1, mode: machine, duration: 259200000, at: 1001 }
  - { kind: drain, target: data-3, at: 86400002 }
variants: { drawn: {} }
seeds: 1
