name: at-once-or-in-turn
question: Three nodes join six. All at once, or one a day?
hypothesis: At once 4 TB move, in turn 4.55 TB, and it takes over two days.
duration: 5s
seeds: 1
cluster: { zones: [a], data: { count: 6, standby: 3, disk: { capacity: 4e12 } }, stored: 12e12 }
traffic: { rate: 50, keys: { count: 200 } }
faults: [{ at: 1s, kind: add-nodes, target: [data-7, data-8, data-9] }]
variants:
  at-once: {}
  in-turn: { set: { faults: [{ at: 1s, kind: add-nodes, target: data-7 }, { at: 1d, kind: add-nodes, target: data-8 }, { at: 2d, kind: add-nodes, target: data-9 }] } }
answeredBy: [timeToBalanceMs, bytesMoved]
