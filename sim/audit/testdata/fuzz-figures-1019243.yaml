name: fuzz-figures-1019243
question: Do the figures obey their laws?
hypothesis: They do.
duration: 12000
warmup: 3000
fill: bulk
cluster:
  zones: [ a, b, c ]
  racksPerZone: 1
  data: { count: 9, standby: 2, disk: { capacity: 4000000000000 } }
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
  - { kind: crash, target: hottest, mode: process, at: 0 }
  - { kind: isolate, target: data-7, duration: 7794, at: 1 }
  - { kind: packet-loss, target: data-5, rate: 0.1, duration: 6929, at: 3688 }
variants: { drawn: {} }
seeds: 1
