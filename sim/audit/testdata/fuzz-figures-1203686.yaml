name: fuzz-figures-1203686
question: Do the figures obey their laws?
hypothesis: They do.
duration: 6000
warmup: 1500
fill: bulk
cluster:
  zones: [ a ]
  racksPerZone: 3
  data: { count: 7, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 16
  code: "2"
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
  - { kind: crash, target: data-5, mode: process, duration: 3957, at: 91 }
  - { kind: crash, target: data-6, mode: machine, duration: 1650, at: 1541 }
  - { kind: slow-disk, target: role:data, factor: 150, duration: 6764, at: 2780 }
variants: { drawn: {} }
seeds: 1
