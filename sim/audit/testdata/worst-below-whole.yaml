name: worst-below-whole
question: How bad is the worst moment?
hypothesis: No better than the whole run.
duration: 12s
seeds: 1
cluster: { data: { count: 3 }, partitions: 16, balancer: random }
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 64KiB }, mix: { get: 1 } }
faults: [{ at: 11s, kind: slow-disk, target: 'role:data', factor: 20 }]
variants: { only: {} }
slo: { worstP99Ms: { max: 20 } }
answeredBy: [worstP99Ms, allP99Ms]
