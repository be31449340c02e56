# A 4+2 code writes half the bytes of three copies, on twice as many disks.
question: Most requests upload large objects. Copies or a code?
fill: bulk
duration: 12s
cluster:
  zones: 1
  data: { count: 12, disk: hdd }
  partitions: 64
  settings: { metadata: { settleMs: 250, replaceAfterMs: 2s } }
traffic: { rate: 20, keys: { count: 100, popularity: { kind: uniform } }, sizes: 12MiB, mix: { putMultipart: 80%, get: 20% } }
variants:
  copies: { code: 3 }
  coded: { code: 4+2 }
