name: fuzz-figures-700702
question: Do the figures obey their laws?
hypothesis: They do.
duration: 2000
warmup: 0
fill: clients
cluster:
  zones: [ a, b, c ]
  racksPerZone: 1
  data: { count: 6, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 16
  code: 3+2
  stored: 2400000000000
  placement: weighted-rendezvous
  rebalancer: watermarks
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: crash, target: hottest, mode: machine, at: 0 }
  - { kind: crash, target: data-6, mode: machine, duration: 259200000, at: 86400001 }
  - { kind: crash, target: data-6, mode: process, duration: 2000, at: 864000002 }
variants: { drawn: {} }
seeds: 1
