name: fuzz-figures-922881
question: Do the figures obey their laws?
hypothesis: They do.
duration: 6000
warmup: 0
fill: clients
cluster:
  zones: [ a, b, c ]
  racksPerZone: 1
  data: { count: 8, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 3 }
  clients: { count: 1 }
  partitions: 16
  code: "3"
  stored: none
  placement: ring
  rebalancer: placement-target
  settings: { metadata: {} }
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: crash, target: leader, duration: 1131, at: 1545 }
  - { kind: wipe-disk, target: data-2, duration: 652, at: 2750 }
variants: { drawn: {} }
seeds: 1
