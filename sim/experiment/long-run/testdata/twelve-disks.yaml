# Each disk holds about 32 replicas of 100 GB.
name: twelve-disks
question: What do the faults of a test do?
hypothesis: What bytes over bandwidth say.
duration: 3s
cluster:
  data: { count: 12, standby: 3, disk: { capacity: 8000000000000 } }
  stored: 40%
  partitions: 128
traffic: { rate: 60, keys: { count: 50, popularity: { kind: uniform } }, sizes: { kind: fixed, bytes: 1KiB }, mix: { get: 1 } }
variants: { default: {} }
