# A table of slots is as even as modulo, and moves only what the new node needs.
question: One node joins nine that hold 20 TB. Which placement?
fill: bulk
duration: 3s
cluster:
  zones: 1
  data: { count: 9, standby: 1, disk: { kind: hdd, capacity: 8TiB } }
  partitions: 128
  settings: { metadata: { settleMs: 250, replaceAfterMs: 2s } }
  stored: 20e12
traffic: { rate: 30, keys: { count: 600, popularity: { kind: uniform } } }
faults: [{ kind: add-nodes, target: data-10, at: 500ms }]
variants:
  modulo: { placement: modulo }
  directory: { placement: directory }
