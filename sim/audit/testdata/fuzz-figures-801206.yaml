name: fuzz-figures-801206
question: Do the figures obey their laws?
hypothesis: They do.
duration: 2000
warmup: 500
fill: bulk
cluster:
  zones: [ all ]
  racksPerZone: 1
  data:
    count: 5
    standby: 2
    disk: { capacity: 4000000000000 }
    weight: 5.82077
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
        weight: 7.27596
        zone: all
        rack: r2
        host: h2
        disk: { capacity: 8000000000000, used: 2000000000000 }
      data-3:
        name: d3
        weight: 3.63798
        zone: all
        rack: r3
        host: h3
        disk: { capacity: 4000000000000, used: 1000000000000 }
      data-4:
        name: d4
        weight: 7.27596
        zone: all
        rack: r1
        host: h4
        disk: { capacity: 8000000000000, used: 2000000000000 }
      data-5:
        name: d5
        weight: 3.63798
        zone: all
        rack: r2
        host: h5
        disk: { capacity: 4000000000000, used: 1000000000000 }
  metadata: { count: 1 }
  clients: { count: 1 }
  partitions: 32
  code: 2+2
  stored: imported
  placement: weighted-rendezvous
  rebalancer: weighted-move
  settings:
    metadata:
      heartbeatMs: 500
      leaseMs: 1500
      suspectAfterMs: 1200
      downAfterMs: 1500
      replaceAfterMs: 3000
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 65536 }, mix: { get: 1 } }
faults: [ { kind: crash, target: data-4, mode: process, duration: 3600000, at: 0 } ]
variants: { drawn: {} }
seeds: 1
