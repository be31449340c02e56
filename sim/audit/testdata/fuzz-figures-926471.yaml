name: fuzz-figures-926471
question: Do the figures obey their laws?
hypothesis: They do.
duration: 12000
warmup: 0
fill: bulk
cluster:
  zones: [ a ]
  racksPerZone: 1
  data: { count: 5, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 3 }
  clients: { count: 1 }
  partitions: 16
  code: 2+2
  stored: none
  placement: weighted-rendezvous
  rebalancer: watermarks
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: crash, target: hottest, mode: machine, at: 0 }
  - { kind: set-weight, target: data-3, weight: 2, at: 1532 }
  - { kind: crash, target: data-2, mode: machine, duration: 3416, at: 4324 }
variants: { drawn: {} }
seeds: 1
