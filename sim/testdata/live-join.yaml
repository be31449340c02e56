name: join
question: How soon does a new node have its share?
hypothesis: Moves begin once the membership has been still for 2 s.
duration: 15s
warmup: 8s
cluster:
  data: { count: 5, standby: 1 }
  gateways: { count: 1 }
  clients: { count: 2 }
  partitions: 32
  settings: { metadata: { heartbeatMs: 250 } }
traffic:
  rate: 250
  keys: { count: 1000, popularity: { kind: zipf, exponent: 0.7 } }
  sizes: { kind: lognormal, medianBytes: 24kb, sigma: 0.6, maxBytes: 256kb }
  mix: { get: 0.95, put: 0.05 }
faults: [{ kind: add-nodes, target: data-6, at: 8s }]
variants: { default: {} }
