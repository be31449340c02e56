question: Forty of 1,000 hard disks are lost, all in one zone.
duration: 1d
cluster:
  data: { count: 1000, disk: { kind: hdd, capacity: 8TiB } }
  stored: 55%
  partitions: 32768
  backfillRate: 60MiB/s
traffic: { rate: 4000, sizes: 256KiB, keys: { count: 10000, popularity: { kind: uniform } }, mix: { get: 100% } }
faults:
  - kind: crash
    mode: machine
    at: 2h
    target:
      [data-1, data-4, data-7, data-10, data-13, data-16, data-19, data-22, data-25, data-28, data-31, data-34,
       data-37, data-40, data-43, data-46, data-49, data-52, data-55, data-58, data-61, data-64, data-67, data-70,
       data-73, data-76, data-79, data-82, data-85, data-88, data-91, data-94, data-97, data-100, data-103, data-106,
       data-109, data-112, data-115, data-118]
