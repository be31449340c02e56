name: fuzz-figures-915100
question: Do the figures obey their laws?
hypothesis: They do.
duration: 6000
warmup: 1500
fill: clients
cluster:
  zones: [ a ]
  racksPerZone: 1
  data: { count: 10, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 16
  code: 3+2
  stored: none
  placement: crush
  rebalancer: none
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: crash, target: rack:a/r1, mode: machine, duration: 1761, at: 733 }
  - { kind: pause-moves, duration: 2983, at: 2222 }
  - { kind: crash, target: data-3, mode: machine, at: 5693 }
variants: { drawn: {} }
seeds: 1
