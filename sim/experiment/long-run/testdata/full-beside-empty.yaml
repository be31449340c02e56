# Right: stored bytes begin at 2.0 peak to mean. threshold brings every disk within 10 points of 46 %, by moving 4.3 TB or more.
name: full-beside-empty
question: In each host one disk is 92 % full and one is empty. Which rebalancer evens them out?
hypothesis: Those that look at bytes bring all disks near 46 %.
duration: 20s
warmup: 1s
fill: bulk
cluster: { import: ./half-full-half-empty.json, partitions: 64 }
traffic:
  rate: 60
  keys: { count: 400, popularity: { kind: uniform } }
  sizes: { kind: fixed, bytes: 256KiB }
  mix: { get: 0.9, put: 0.1 }
faults:
  - { at: 19s, kind: ask-plan }
variants:
  none: { rebalancer: none }
  threshold: { rebalancer: threshold }
  watermarks: { rebalancer: watermarks }
answeredBy: [storedPeakToMean, bytesMoved]
