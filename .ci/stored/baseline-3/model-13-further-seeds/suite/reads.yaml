name: reads
duration: 1s
cluster: { data: { count: 3 }, gateways: { count: 1 }, partitions: 4 }
traffic: { rate: 160, keys: { count: 10 } }
variants: { mine: { balancer: ./mine.mjs }, random: { balancer: random } }
seeds: 8
gate: { getP99Ms: { kind: paired, worsePercent: 10 } }
