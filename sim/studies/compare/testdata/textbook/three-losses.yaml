# A code with m parity shards survives m losses, and no more.
question: Three of twelve disks are destroyed at once. Which redundancy?
fill: bulk
duration: 5s
cluster:
  zones: 1
  data: { count: 12, disk: ssd }
  partitions: 64
  settings: { metadata: { settleMs: 250, replaceAfterMs: 2s } }
traffic: { rate: 30, keys: { count: 600, popularity: { kind: uniform } } }
faults: [{ kind: wipe-disk, target: [data-2, data-6, data-9], at: 1s, duration: 1s }]
variants:
  two-copies: { code: 2 }
  two-parities: { code: 4+2 }
  three-parities: { code: 6+3 }
