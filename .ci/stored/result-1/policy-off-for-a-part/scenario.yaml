name: sixth-node
question: Do reads stay in their zone while a sixth data node joins?
duration: 2s
seeds: 1
cluster: { data: { count: 5, standby: 1 }, gateways: { count: 3 }, partitions: 8 }
traffic: { rate: 10, keys: { count: 10 } }
faults: [{ kind: add-nodes, count: 1, at: 500ms }]
variants: { local: { balancer: zone-aware } }
