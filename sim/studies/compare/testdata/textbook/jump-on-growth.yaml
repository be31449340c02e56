# Jump hashing moves about 1/n of the keys when a node is appended, and modulo nearly all.
question: Two nodes join ten. Which placement?
fill: bulk
duration: 8s
cluster:
  zones: 1
  data: { count: 10, standby: 2, disk: nvme }
  partitions: 64
  settings: { metadata: { settleMs: 250, replaceAfterMs: 2s } }
traffic: { rate: 30, keys: { count: 600, popularity: { kind: uniform } } }
faults: [{ kind: add-nodes, target: [data-11, data-12], at: 500ms }]
variants:
  modulo: { placement: modulo }
  jump: { placement: jump }
