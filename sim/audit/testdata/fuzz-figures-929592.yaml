name: fuzz-figures-929592
question: Do the figures obey their laws?
hypothesis: They do.
duration: 12000
warmup: 0
fill: clients
cluster:
  zones: [ a ]
  racksPerZone: 1
  data: { count: 3, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 3 }
  clients: { count: 1 }
  partitions: 16
  code: "3"
  stored: none
  placement: crush
  rebalancer: leaseholders
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: crash, target: data-1, mode: process, at: 0 }
  - { kind: slow-disk, target: data-3, factor: 150, duration: 7955, at: 1001 }
  - { kind: crash, target: hottest, mode: process, at: 3495 }
variants: { drawn: {} }
seeds: 1
