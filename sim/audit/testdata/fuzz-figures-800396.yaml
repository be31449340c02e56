name: fuzz-figures-800396
question: Do the figures obey their laws?
hypothesis: They do.
duration: 12000
warmup: 0
fill: bulk
cluster:
  zones: [ a ]
  racksPerZone: 1
  data: { count: 10, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 16
  code: 3+2
  stored: none
  placement: weighted-rendezvous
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
  - { kind: crash, target: hottest, mode: process, duration: 5921, at: 4864 }
  - { kind: pause-moves, duration: 3596, at: 5435 }
  - { kind: slow-disk, target: role:data, factor: 150, duration: 7131, at: 5698 }
variants: { drawn: {} }
seeds: 1
