name: running
duration: 20m
cluster:
  zones: 4
  data: { hosts: 4, disksPerHost: 2, disk: { kind: nvme, capacity: 100GB } }
  stored: 30%
  partitions: 32
  rebalancer: optimal
  network: { bandwidthPerS: 40MB/s }
traffic: { rate: 25, sizes: 4MB }
faults: [{ kind: crash, mode: machine, target: zone:b, at: 1m }]
