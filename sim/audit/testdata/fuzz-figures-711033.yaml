name: fuzz-figures-711033
question: Do the figures obey their laws?
hypothesis: They do.
duration: 6000
warmup: 0
fill: clients
cluster:
  zones: [ a, b, c ]
  racksPerZone: 1
  data: { count: 8, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 16
  code: "3"
  stored: none
  placement: weighted-rendezvous
  rebalancer: container-balancer
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: wipe-disk, target: data-6, duration: 5204, at: 0 }
  - { kind: crash, target: data-5, mode: machine, at: 5167 }
variants: { drawn: {} }
seeds: 1
