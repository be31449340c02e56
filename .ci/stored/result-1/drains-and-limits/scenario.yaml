# A drain that ends, a disk that passes its limit, a forced imbalance, and a repair that a guard holds back.
name: refresh
duration: 2h
seeds: 1
cluster:
  zones: 3
  data: { count: 7, disk: { kind: hdd, capacity: 20GiB } }
  partitions: 16
  stored: 30%
traffic: { rate: 2, keys: { count: 20 } }
slo: { fullestDisk: 90% }
variants:
  drained: { set: { faults: [{ kind: drain, target: data-2, at: 1h }], slo.fullestDisk: 60% } }
  guarded: { set: { faults: [{ kind: crash, target: [data-2, data-5], at: 1h }] } }
  ordinary: { set: { cluster.stored: none, duration: 8s, faults: [{ kind: drain, target: data-2, at: 1s }] } }
