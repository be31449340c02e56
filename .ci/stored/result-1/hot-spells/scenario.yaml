# A popular key loads its nodes unevenly, and a slow disk gets hot.
name: spells
duration: 5s
seeds: 1
cluster: { data: { count: 4 }, zones: 1, replication: 1, partitions: 8 }
traffic:
  rate: 100
  mix: { get: 100% }
  keys: { count: 20, popularity: { kind: uniform } }
  phases: [{ kind: hot-key, share: 70%, at: 0s, duration: 5s }]
faults: [{ kind: slow-disk, target: data-1, factor: 70, at: 1s }]
