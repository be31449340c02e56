# Half of an exchange began while metadata refused the other half.
name: fuzz-weights-71000086
question: Does the store keep its promises under these faults?
hypothesis: "It does: no more is broken than it must survive."
duration: 25000
cluster:
  zones: [ a, b, c ]
  data: { count: 6, disk: { capacity: 4294967296, queueDepth: 4 }, standby: 3 }
  gateways: { count: 2 }
  metadata: { count: 1 }
  clients: { count: 1 }
  replication: 2
  writeQuorum: 2
  partitions: 32
  balancer: weighted-random
  rebalancer: placement-target
  settings: {}
  network: {}
  placement: weighted-rendezvous
traffic:
  rate: 10
  keys: { count: 400 }
  sizes: { kind: fixed, bytes: 4000 }
  mix: { get: 1 }
  clients: 7
variants: { all: {} }
seeds: 1
convergeWithin: 120000
faults:
  - { kind: set-weight, target: data-2, weight: 1.1, at: 6238 }
  - { kind: set-weight, target: data-5, weight: 0.9, at: 7183 }
  - { kind: set-weight, target: data-6, weight: 0.9, at: 8022 }
  - { kind: set-weight, target: data-6, weight: 1.25, at: 9108 }
  - { kind: set-weight, target: data-2, weight: 1.25, at: 10298 }
  - { kind: set-weight, target: data-2, weight: 1.1, at: 18278 }
  - { kind: set-weight, target: data-4, weight: 0.8, at: 18610 }
