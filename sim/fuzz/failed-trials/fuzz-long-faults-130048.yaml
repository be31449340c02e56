# The check expected maps to reach a node that had left and then lost its lease.
name: fuzz-long-faults-130048
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 334971
cluster:
  zones:
    - a
  data:
    count: 6
    standby: 0
  gateways:
    count: 1
  metadata:
    count: 3
  clients:
    count: 1
  replication: 4
  writeQuorum: 4
  partitions: 4
  layout: fixed
  settings: {}
  code: 2+2
traffic:
  rate: 1
  keys:
    count: 32
  sizes:
    kind: fixed
    bytes: 4000
  mix:
    putMultipart: 2
  clients: 1
variants:
  all: {}
seeds: 1
convergeWithin: 120000
checks: {}
faults:
  - kind: leave
    target: data-6
    at: 149920
  - kind: swizzle-clog
    target: role:data
    duration: 4771
    at: 231120
