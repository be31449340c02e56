name: slow-disk
question: Which balancer keeps reads fast beside a slow disk?
hypothesis: Power of two choices avoids the slow disk; round robin keeps sending it its share.
duration: 35s
warmup: 8s
cluster: { data: { count: 6 }, gateways: { count: 1 }, clients: { count: 2 }, partitions: 64 }
traffic:
  rate: 250
  keys: { count: 1000, popularity: { kind: zipf, exponent: 0.7 } }
  sizes: { kind: lognormal, medianBytes: 24kb, sigma: 0.6, maxBytes: 256kb }
  mix: { get: 0.95, put: 0.05 }
faults: [{ kind: slow-disk, target: data-2, factor: 50, at: 15s }]
variants:
  round-robin: { balancer: round-robin }
  power-of-two: { balancer: power-of-two }
