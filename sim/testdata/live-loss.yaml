name: loss
question: How soon is a killed node found down, and how soon are its replicas rebuilt?
hypothesis: It is down after 2.5 s of silence, and repair begins 5 s later.
duration: 14s
warmup: 2s
cluster:
  data: { count: 6 }
  gateways: { count: 1 }
  clients: { count: 2 }
  partitions: 32
  settings:
    metadata: { heartbeatMs: 250, suspectAfterMs: 1500, leaseMs: 2000, downAfterMs: 2500, replaceAfterMs: 5000 }
traffic:
  rate: 250
  keys: { count: 1000, popularity: { kind: zipf, exponent: 0.7 } }
  sizes: { kind: lognormal, medianBytes: 24kb, sigma: 0.6, maxBytes: 256kb }
  mix: { get: 0.95, put: 0.05 }
faults: [{ kind: crash, target: data-2, at: 2s }]
variants: { default: {} }
