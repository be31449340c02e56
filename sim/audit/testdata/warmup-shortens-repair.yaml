name: warmup-shortens-repair
question: How long does a repair take?
hypothesis: The warm-up does not speed it up.
duration: 20s
seeds: 1
cluster: { data: { count: 6 }, partitions: 16, settings: { metadata: { replaceAfterMs: 10000 } } }
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 64KiB }, mix: { get: 1 } }
faults: [{ at: 1s, kind: crash, mode: machine, target: data-1 }]
variants: { cold: {}, warm: { set: { warmup: 10s } } }
answeredBy: [timeToFullRedundancyMs, timeToBalanceMs]
