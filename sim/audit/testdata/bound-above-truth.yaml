name: bound-above-truth
question: When is the cluster balanced after a reboot?
hypothesis: A lower bound is not above the exact time.
duration: 12s
seeds: 1
cluster:
  data: { count: 6 }
  partitions: 32
  settings: { metadata: { heartbeatMs: 500, leaseMs: 1500, suspectAfterMs: 1200, downAfterMs: 1500, replaceAfterMs: 3000 } }
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 64KiB }, mix: { get: 1 } }
faults:
  - { at: 2s, kind: crash, target: data-2, duration: 6s }
variants: { short: {}, long: { set: { duration: 30s } } }
answeredBy: [timeToBalanceMs, bytesMoved]
