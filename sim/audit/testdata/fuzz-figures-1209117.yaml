name: fuzz-figures-1209117
question: Do the figures obey their laws?
hypothesis: They do.
duration: 6000
warmup: 0
fill: bulk
cluster:
  zones: [ a ]
  racksPerZone: 1
  data: { count: 10, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 32
  code: "3"
  stored: none
  placement: weighted-rendezvous
  rebalancer: threshold
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: add-nodes, target: data-11, at: 1000 }
  - { kind: drain, target: data-5, at: 2135 }
  - { kind: crash, target: data-2, mode: process, duration: 4734, at: 5561 }
variants: { drawn: {} }
seeds: 1
