name: repair-without-room
question: Two of six nodes are lost under 3+2. Is the store at fault?
hypothesis: No, four nodes cannot hold five shards.
duration: 12s
seeds: 1
fill: bulk
cluster: { zones: [a], data: { count: 6 }, partitions: 32, code: 3+2, settings: { metadata: { replaceAfterMs: 10000 } } }
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 64KiB }, mix: { get: 1 } }
faults: [{ at: 1s, kind: crash, mode: machine, target: data-1 }, { at: 2s, kind: crash, mode: machine, target: data-2 }]
variants: { a: {} }
