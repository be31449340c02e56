name: fuzz-figures-700923
question: Do the figures obey their laws?
hypothesis: They do.
duration: 6000
warmup: 1500
fill: bulk
cluster:
  zones: [ a ]
  racksPerZone: 3
  data: { count: 10, standby: 2, disk: { capacity: 4000000000000 } }
  metadata: { count: 3 }
  clients: { count: 1 }
  partitions: 32
  code: 3+2
  stored: none
  placement: crush
  rebalancer: optimal
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: wipe-disk, target: data-4, duration: 5886, at: 0 }
  - { kind: pause-moves, duration: 3242, at: 1001 }
variants: { drawn: {} }
seeds: 1
