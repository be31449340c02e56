name: fuzz-figures-720052
question: Do the figures obey their laws?
hypothesis: They do.
duration: 12000
warmup: 3000
fill: clients
cluster:
  zones: [ a, b, c ]
  racksPerZone: 3
  data: { count: 3, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 32
  code: "2"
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
  - { kind: drain, target: data-3, duration: 3126, at: 0 }
  - { kind: drain, target: data-2, at: 1001 }
  - { kind: crash, target: rack:c/r1, mode: machine, duration: 7268, at: 11729 }
variants: { drawn: {} }
seeds: 1
