# A repair and a join, each with its own step of moves.
name: steps
duration: 6h
seeds: 1
cluster: { data: { count: 4, disk: { capacity: 1TB } }, zones: 1, partitions: 8, stored: 400GB }
traffic: { rate: 1, keys: { count: 20 } }
faults:
  - { kind: crash, mode: machine, target: data-1, at: 1h }
  - { kind: add-nodes, count: 1, at: 5h }
