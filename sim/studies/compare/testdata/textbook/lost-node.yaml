# Rendezvous hashing moves only the keys of a lost node.
question: One of ten nodes dies for good. Which placement?
fill: bulk
duration: 14s
cluster:
  zones: 1
  data: { count: 10, disk: ssd }
  partitions: 64
  settings: { metadata: { settleMs: 250, replaceAfterMs: 2s } }
traffic: { rate: 30, keys: { count: 600, popularity: { kind: uniform } } }
faults: [{ kind: crash, mode: machine, target: data-4, at: 500ms }]
variants:
  modulo: { placement: modulo }
  rendezvous: { placement: weighted-rendezvous }
