name: fuzz-figures-600434
question: Do the figures obey their laws?
hypothesis: They do.
duration: 12000
warmup: 0
fill: clients
cluster:
  zones: [ a ]
  racksPerZone: 3
  data: { count: 5, standby: 2, disk: { capacity: 4000000000000 } }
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
  - { kind: wipe-disk, target: data-4, duration: 898, at: 1787 }
  - { kind: pause, target: leader, duration: 7071, at: 2785 }
  - { kind: pause, target: leader, duration: 7212, at: 11388 }
variants: { drawn: {} }
seeds: 1
