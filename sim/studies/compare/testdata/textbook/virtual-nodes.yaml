# A ring moves only the keys of the node that leaves, and needs many points a node to be even.
question: One of twelve nodes is drained. Which placement?
fill: bulk
duration: 10s
cluster:
  zones: 1
  data: { count: 12, disk: ssd }
  partitions: 128
  settings: { metadata: { settleMs: 250, replaceAfterMs: 2s } }
traffic: { rate: 30, keys: { count: 600, popularity: { kind: uniform } } }
faults: [{ kind: drain, target: data-5, at: 500ms }]
variants:
  one-point: { placement: { name: ring, options: { virtualNodes: 1 } } }
  many-points: { placement: ring }
  modulo: { placement: modulo }
