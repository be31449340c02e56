# A small change of weight was allowed to move less than one replica.
name: fuzz-weights-72000002
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 8000
cluster:
  zones: [ a, b, c ]
  racksPerZone: 3
  data: { count: 9, disk: { capacity: 4294967296 }, standby: 3 }
  gateways: { count: 1 }
  metadata: { count: 5 }
  clients: { count: 2 }
  network: {}
  replication: 1
  writeQuorum: 1
  partitions: 32
  settings: {}
  placement: weighted-rendezvous
  rebalancer: placement-target
traffic:
  rate: 33
  keys: { count: 400 }
  sizes: { kind: fixed, bytes: 4000 }
  mix: { get: 1 }
  clients: 4
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults: [ { kind: set-weight, target: data-9, weight: 1.1, at: 5149 } ]
