name: less-than-least
question: How close to the minimum is the repair?
hypothesis: It cannot be below it.
duration: 3s
seeds: 1
cluster: { zones: [a], data: { count: 6, disk: { capacity: 4TiB } }, partitions: 64, stored: 30%, replication: 2 }
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 64KiB }, mix: { get: 1 } }
faults:
  - { at: 1s, kind: crash, mode: machine, target: data-1 }
  - { at: 2s, kind: crash, mode: machine, target: data-2 }
variants: { two: {}, three: { code: 3 } }
answeredBy: [bytesMovedOverLeast, lostPartitions]
