# Jump hashing can only remove its last bucket cheaply; AnchorHash removes any.
question: The second of twelve nodes is drained. Which placement?
fill: bulk
duration: 8s
cluster:
  zones: 1
  data: { count: 12, disk: ssd }
  partitions: 64
  settings: { metadata: { settleMs: 250, replaceAfterMs: 2s } }
traffic: { rate: 30, keys: { count: 600, popularity: { kind: uniform } } }
faults: [{ kind: drain, target: data-2, at: 500ms }]
variants:
  jump: { placement: jump }
  anchor: { placement: anchor }
