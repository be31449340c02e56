question: The gate judges a custom balancer, and so measures its traits.
duration: 5s
cluster: { data: { count: 9 } }
traffic: { rate: 200 }
variants: { mine: { balancer: ../../../../../scenarios/examples/my-balancer.ts } }
gate: { getP99Ms: { kind: band, worsePercent: 10 } }
