name: drain-one-of-three
question: Three nodes hold three copies. How long does it take to drain one?
hypothesis: It never ends.
duration: 8s
seeds: 1
cluster: { data: { count: 3 }, partitions: 32 }
traffic: { rate: 50, keys: { count: 200 } }
faults: [{ at: 1s, kind: drain, target: data-3 }]
variants: { default: {} }
answeredBy: [timeToBalanceMs, bytesMoved]
