name: lost-yet-available
question: Three disks in three racks fail. What do clients see?
hypothesis: Some gets fail unless the failures are days apart.
duration: 3s
seeds: 1
cluster: { import: ./racks.csv, partitions: 256 }
traffic: { rate: 50, keys: { count: 100 } }
faults:
  - { at: 1s, kind: crash, mode: machine, target: d1 }
  - { at: 10m, kind: crash, mode: machine, target: d4 }
  - { at: 20m, kind: crash, mode: machine, target: d7 }
variants:
  close: {}
  apart: { set: { faults.1.at: 1d, faults.2.at: 2d } }
  back: { set: { faults.0.duration: 1h, faults.1.duration: 1h, faults.2.duration: 1h } }
answeredBy: [lostPartitions, unavailableSeconds, availability, bytesMoved, timeToFullRedundancyMs]
