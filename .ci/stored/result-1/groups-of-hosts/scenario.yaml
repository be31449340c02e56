name: groups-of-hosts
duration: 1h
cluster:
  data:
    disksPerHost: 2
    groups:
      old: { hosts: 3, disk: { kind: hdd, capacity: 10GB } }
      new: { hosts: 3, disksPerHost: 1, disk: { kind: hdd, capacity: 10GB }, standby: true }
  stored: 40%
  partitions: 16
  backfillRate: 50MB/s
traffic: { rate: 2, keys: { count: 20 } }
faults:
  - { kind: add-nodes, target: group:new, at: 1m }
  - { kind: drain, target: group:old, at: 20m }
slo: { fullestDisk: 70% }
