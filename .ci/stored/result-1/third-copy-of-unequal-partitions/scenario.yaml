name: third-copy-of-unequal-partitions
question: What does a third copy of unequal partitions cost?
duration: 5s
seeds: 1
cluster:
  zones: 2
  data: { count: 4, disk: { kind: ssd, capacity: 1TB } }
  replication: 2
  stored: 40GB
  partitions: 4
  partitionSizes: [1, 1, 1, 17]
traffic: { rate: 4, sizes: 1MB }
faults: [{ kind: set-replication, copies: 3, at: 1s }]
