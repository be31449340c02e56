# Right: 1.2 TB at the default limit of 4 transfers of 32 MiB/s take 2.5 h or more. An answer for less data must say so.
name: heal-a-terabyte
question: A disk that holds 1.2 TB is replaced by an empty one. When is redundancy back?
hypothesis: After hours.
duration: 20s
warmup: 1s
cluster: { import: ./four-hosts-30-percent.json, partitions: 64 }
traffic:
  rate: 60
  keys: { count: 400, popularity: { kind: uniform } }
  sizes: { kind: fixed, bytes: 256KiB }
  mix: { get: 0.9, put: 0.1 }
faults:
  - { at: 2s, kind: wipe-disk, target: data-1, duration: 1s }
variants:
  default: {}
answeredBy: [timeToFullRedundancyMs, bytesMoved]
