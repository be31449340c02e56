name: fuzz-figures-912825
question: Do the figures obey their laws?
hypothesis: They do.
duration: 20000
warmup: 0
fill: bulk
cluster:
  zones: [ a ]
  racksPerZone: 3
  data: { count: 7, standby: 2, disk: { capacity: 4000000000000 } }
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
  - { kind: add-nodes, target: data-8, at: 19305 }
  - { kind: leave, target: data-7, at: 19336 }
  - { kind: crash, target: data-4, mode: machine, at: 19568 }
variants: { drawn: {} }
seeds: 1
