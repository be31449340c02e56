name: pause
question: What do clients feel when a data node stands still for 0.8 s, every 6 s?
hypothesis: Round robin keeps sending it reads, whose wait decides p99.
duration: 26s
warmup: 8s
cluster: { data: { count: 6 }, gateways: { count: 1 }, clients: { count: 2 }, partitions: 64 }
traffic:
  rate: 250
  keys: { count: 1000, popularity: { kind: zipf, exponent: 0.7 } }
  sizes: { kind: lognormal, medianBytes: 24kb, sigma: 0.6, maxBytes: 256kb }
  mix: { get: 0.95, put: 0.05 }
faults:
  - { kind: pause, target: data-2, at: 9500ms, duration: 800ms }
  - { kind: pause, target: data-4, at: 15500ms, duration: 800ms }
  - { kind: pause, target: data-6, at: 21500ms, duration: 800ms }
variants: { round-robin: { balancer: round-robin } }
