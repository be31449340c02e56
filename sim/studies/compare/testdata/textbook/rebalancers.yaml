# A rebalancer that looks at the bytes ends more even than one that follows a hash.
question: One node joins eight. Which rebalancer?
fill: bulk
duration: 10s
cluster:
  zones: 1
  data: { count: 8, standby: 1, disk: hdd }
  partitions: 64
  settings: { metadata: { settleMs: 250, replaceAfterMs: 2s } }
traffic: { rate: 30, keys: { count: 600, popularity: { kind: uniform } } }
faults: [{ kind: add-nodes, target: data-9, at: 500ms }]
variants:
  idle: { rebalancer: none }
  hashed: { rebalancer: placement-target }
  optimal: { rebalancer: optimal }
