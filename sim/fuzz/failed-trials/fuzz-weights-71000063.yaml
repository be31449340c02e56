# Half of an exchange began while metadata refused the other half.
name: fuzz-weights-71000063
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 25000
cluster:
  zones: [ a, b, c ]
  racksPerZone: 3
  data:
    count: 6
    disk: { capacity: 4294967296 }
    overrides: { data-1: { weight: 2 }, data-3: { weight: 0.5 } }
    standby: 3
  gateways: { count: 1 }
  metadata: { count: 3 }
  clients: { count: 4 }
  network: {}
  replication: 2
  writeQuorum: 2
  partitions: 32
  balancer: static-stride
  placement: weighted-rendezvous
  settings: {}
  rebalancer: placement-target
traffic:
  rate: 21
  keys: { count: 400 }
  sizes: { kind: fixed, bytes: 4000 }
  mix: { get: 1 }
  clients: 5
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: set-weight, target: data-6, weight: 1.25, at: 3543 }
  - { kind: set-weight, target: data-6, weight: 0.9, at: 5380 }
  - { kind: set-weight, target: data-4, weight: 0.9, at: 8162 }
  - { kind: set-weight, target: data-4, weight: 1.25, at: 8740 }
  - { kind: set-weight, target: data-3, weight: 0.9, at: 11452 }
  - { kind: set-weight, target: data-5, weight: 0.8, at: 11575 }
  - { kind: set-weight, target: data-2, weight: 1.25, at: 15740 }
  - { kind: set-weight, target: data-2, weight: 0.9, at: 15932 }
  - { kind: set-weight, target: data-6, weight: 0.9, at: 17263 }
  - { kind: set-weight, target: data-2, weight: 0.9, at: 17315 }
  - { kind: set-weight, target: data-1, weight: 1.25, at: 17578 }
