name: fuzz-figures-927032
question: Do the figures obey their laws?
hypothesis: They do.
duration: 12000
warmup: 3000
fill: clients
cluster:
  zones: [ a, b, c ]
  racksPerZone: 3
  data: { count: 4, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 16
  code: 2+2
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
  - { kind: add-nodes, target: data-6, at: 11188 }
  - { kind: drain, target: data-3, at: 11862 }
  - { kind: crash, target: data-3, mode: machine, at: 11896 }
variants: { drawn: {} }
seeds: 1
