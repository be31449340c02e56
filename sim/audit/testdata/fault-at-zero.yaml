name: fault-at-zero
question: How long does a drain take?
hypothesis: As long at 0 s as at 1 s, whoever asks for the status.
duration: 10s
seeds: 1
cluster: { data: { count: 6 }, partitions: 16 }
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 64KiB }, mix: { get: 1 } }
faults: [{ at: 1s, kind: drain, target: data-1 }]
variants:
  later: {}
  at-zero: { set: { faults.0.at: 0 } }
  asked: { set: { faults: [{ at: 0, kind: ask-status }, { at: 1s, kind: drain, target: data-1 }] } }
answeredBy: [timeToBalanceMs, bytesMoved]
