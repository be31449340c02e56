name: question-is-a-fault
question: When have clients recovered from a slow disk?
hypothesis: Asking for the status changes nothing.
duration: 12s
warmup: 1s
seeds: 1
cluster: { data: { count: 3 }, partitions: 16, balancer: random }
traffic: { rate: 100, keys: { count: 80 }, sizes: { kind: fixed, bytes: 64KiB }, mix: { get: 1 } }
faults: [{ at: 4s, kind: slow-disk, target: data-1, factor: 20, duration: 2s }]
variants:
  plain: {}
  asked:
    set: { faults: [{ at: 1s, kind: ask-status }, { at: 4s, kind: slow-disk, target: data-1, factor: 20, duration: 2s }] }
answeredBy: [timeToRecoverMs]
