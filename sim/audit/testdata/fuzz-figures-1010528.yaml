name: fuzz-figures-1010528
question: Do the figures obey their laws?
hypothesis: They do.
duration: 12000
warmup: 3000
fill: bulk
cluster:
  zones: [ a, b, c ]
  racksPerZone: 1
  data: { count: 9, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 3 }
  clients: { count: 1 }
  partitions: 32
  code: "2"
  stored: none
  placement: weighted-rendezvous
  rebalancer: hot-keys
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: wipe-disk, target: data-8, duration: 2216, at: 2333 }
  - { kind: partition, target: data-1, other: role:metadata, duration: 6535, at: 2384 }
  - { kind: crash, target: data-7, mode: machine, duration: 3071, at: 11023 }
variants: { drawn: {} }
seeds: 1
