name: fuzz-figures-903525
question: Do the figures obey their laws?
hypothesis: They do.
duration: 6000
warmup: 1500
fill: bulk
cluster:
  zones: [ a ]
  racksPerZone: 3
  data: { count: 8, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 3 }
  clients: { count: 1 }
  partitions: 16
  code: "3"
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
  - { kind: wipe-disk, target: data-6, duration: 5081, at: 565 }
  - { kind: packet-loss, target: data-3, rate: 0.1, duration: 6730, at: 1001 }
  - { kind: crash, target: data-4, mode: machine, at: 5990 }
variants: { drawn: {} }
seeds: 1
