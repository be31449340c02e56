name: no-repair-wins
question: Which moves less after a zone is lost?
hypothesis: One that never repairs has not moved less.
duration: 20s
seeds: 8
cluster: { data: { count: 6 }, partitions: 16, settings: { metadata: { replaceAfterMs: 10000 } } }
traffic: { rate: 30, keys: { count: 80 }, sizes: { kind: fixed, bytes: 64KiB }, mix: { get: 1 } }
faults: [{ at: 1s, kind: crash, mode: machine, target: [data-1, data-4] }]
variants:
  repairs: { set: { cluster.settings.metadata.zoneGuard.wholeZone: true } }
  never: {}
answeredBy: [bytesMoved]
