question: Do reads stay fast?
duration: 3s
seeds: 2
cluster: { data: { count: 6 }, partitions: 16 }
traffic: { rate: 100, keys: { count: 50 } }
gate: { getP50Ms: { kind: band, worsePercent: 10 } }
