name: charged-for-earlier-moves
question: What does a reboot of 2 s cost?
hypothesis: Nothing moves for it.
duration: 3s
seeds: 1
cluster: { zones: [a], data: { count: 8, disk: { capacity: 4TiB } }, partitions: 64, stored: 30%, rebalancer: watermarks }
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 64KiB }, mix: { get: 1 } }
faults: [{ at: 10d, kind: crash, target: data-1, duration: 2s }]
variants: { long: {}, ordinary: { set: { cluster.stored: none, duration: 20s, faults.0.at: 10s } } }
answeredBy: [timeToBalanceMs, bytesMoved]
