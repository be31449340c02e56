name: fuzz-figures-1005897
question: Do the figures obey their laws?
hypothesis: They do.
duration: 6000
warmup: 0
fill: clients
cluster:
  zones: [ all ]
  racksPerZone: 1
  data:
    count: 7
    standby: 2
    disk: { capacity: 4000000000000 }
    weight: 4.6774
    overrides:
      data-1:
        name: d1
        weight: 7.27596
        zone: all
        rack: r1
        host: h1
        disk: { capacity: 8000000000000, used: 2000000000000 }
      data-2:
        name: d2
        weight: 3.63798
        zone: all
        rack: r2
        host: h2
        disk: { capacity: 4000000000000, used: 1000000000000 }
      data-3:
        name: d3
        weight: 7.27596
        zone: all
        rack: r3
        host: h3
        disk: { capacity: 8000000000000, used: 2000000000000 }
      data-4:
        name: d4
        weight: 3.63798
        zone: all
        rack: r1
        host: h4
        disk: { capacity: 4000000000000, used: 1000000000000 }
      data-5:
        name: d5
        weight: 3.63798
        zone: all
        rack: r2
        host: h5
        disk: { capacity: 4000000000000, used: 1000000000000 }
      data-6:
        name: d6
        weight: 3.63798
        zone: all
        rack: r3
        host: h6
        disk: { capacity: 4000000000000, used: 1000000000000 }
      data-7:
        name: d7
        weight: 3.63798
        zone: all
        rack: r1
        host: h7
        disk: { capacity: 4000000000000, used: 1000000000000 }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 16
  code: 2+2
  stored: none
  placement: weighted-rendezvous
  rebalancer: placement-target
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults:
  - { kind: packet-loss, target: data-1, rate: 0.1, duration: 4456, at: 1000 }
  - { kind: partition, target: data-5, other: role:gateway, duration: 7120, at: 1001 }
  - { kind: drain, target: data-7, duration: 4124, at: 5803 }
variants: { drawn: {} }
seeds: 1
