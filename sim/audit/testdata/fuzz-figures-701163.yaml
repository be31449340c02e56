name: fuzz-figures-701163
question: Do the figures obey their laws?
hypothesis: They do.
duration: 6000
warmup: 0
fill: clients
cluster:
  zones: [ a ]
  racksPerZone: 1
  data: { count: 8, standby: 2, disk: { capacity: 4000000000000 } }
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
  - { kind: set-weight, target: data-8, weight: 2, at: 829 }
  - { kind: add-nodes, target: data-9, at: 1001 }
  - { kind: crash, target: rack:a/r1, mode: process, duration: 6144, at: 5932 }
variants: { drawn: {} }
seeds: 1
