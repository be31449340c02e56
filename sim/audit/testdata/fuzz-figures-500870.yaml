name: fuzz-figures-500870
question: Do the figures obey their laws?
hypothesis: They do.
duration: 20000
warmup: 0
fill: bulk
cluster:
  zones: [ a ]
  racksPerZone: 1
  data: { count: 3, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 32
  code: "2"
  stored: none
  placement: ring
  rebalancer: power-of-two
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: set-weight, target: data-2, weight: 2, at: 1000 }
  - { kind: crash, target: hottest, mode: process, at: 1001 }
  - { kind: pause, target: leader, duration: 1735, at: 2612 }
variants: { drawn: {} }
seeds: 1
