# Right: the drain cannot finish. 25.6 TB are stored and 24 TB of disks remain (107 %).
name: drain-does-not-fit
question: Four hosts are 80 % full. Can one of them be drained?
hypothesis: No, the other three would be 107 % full.
duration: 20s
warmup: 1s
cluster: { import: ./four-hosts-80-percent.json, partitions: 64 }
traffic:
  rate: 60
  keys: { count: 400, popularity: { kind: uniform } }
  sizes: { kind: fixed, bytes: 256KiB }
  mix: { get: 0.9, put: 0.1 }
faults:
  - { at: 2s, kind: drain, target: 'host:store4' }
  - { at: 19s, kind: ask-status }
variants:
  ceph: { placement: crush }
answeredBy: [timeToBalanceMs, bytesMoved]
