name: done-too-early
question: When is the cluster balanced after a loss?
hypothesis: An exact time does not depend on how long one watches.
duration: 12s
seeds: 1
fill: bulk
cluster:
  zones: [a]
  data: { count: 8 }
  partitions: 32
  rebalancer: goals
  settings: { metadata: { heartbeatMs: 500, leaseMs: 1500, suspectAfterMs: 1200, downAfterMs: 1500, replaceAfterMs: 3000 } }
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 64KiB }, mix: { get: 1 } }
faults: [{ at: 1s, kind: crash, mode: machine, target: data-2 }]
variants: { short: {}, long: { set: { duration: 30s } } }
answeredBy: [timeToBalanceMs, bytesMoved]
