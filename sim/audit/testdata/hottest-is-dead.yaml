name: hottest-is-dead
question: The busiest node dies, and then the next busiest. What is left?
hypothesis: Four of six nodes.
duration: 6s
seeds: 1
cluster: { data: { count: 6 }, partitions: 16, balancer: primary-first }
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 64KiB }, mix: { get: 1 } }
faults:
  - { at: 4s, kind: crash, target: hottest }
  - { at: 5s, kind: crash, target: hottest }
variants: { only: {} }
