question: An ordinary run of 500 data nodes serves 150,000 gets.
duration: 30s
cluster: { data: { count: 500 }, partitions: 4096 }
traffic: { rate: 5000, keys: { count: 10000, popularity: { kind: uniform } }, mix: { get: 100% } }
