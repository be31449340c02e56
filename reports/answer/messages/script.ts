import { formatNames } from '../format.ts';

/** Kinds of fault that have a noun of their own, with the preposition that leads to their target. */
const FAULT_NOUNS: Readonly<Record<string, string>> = {
  'add-metadata-member': 'addition of',
  'add-nodes': 'addition of',
  'bandwidth-limit': 'bandwidth limit on',
  'bit-rot': 'bit rot on',
  'clock-drift': 'clock drift on',
  'clock-jump': 'clock jump on',
  clog: 'clogging of',
  'corrupt-messages': 'corruption of messages on',
  crash: 'crash of',
  delay: 'delay on',
  disable: 'disabling of',
  'disk-bandwidth-limit': 'disk bandwidth limit on',
  'disk-stalls': 'stalling disk on',
  drain: 'drain of',
  'failure-log': 'failure log',
  'fast-errors': 'failure of requests on',
  flap: 'flapping of',
  'full-disk': 'full disk on',
  'iops-limit': 'IOPS limit on',
  isolate: 'isolation of',
  leave: 'departure of',
  'majority-ring': 'ring of majorities of',
  'one-way-partition': 'one-way partition of',
  'packet-loss': 'packet loss on',
  partition: 'partition of',
  pause: 'pause of',
  reload: 'reload of',
  'remove-metadata-member': 'removal of',
  'replace-machine': 'replacement of',
  'restart-storm': 'restart storm on',
  'rolling-restart': 'rolling restart of',
  scrub: 'scrub of',
  'set-weight': 'new weight of',
  'slow-cpu': 'slow CPU on',
  'slow-disk': 'slow disk on',
  // Reports on a proxy call a slow disk a slowdown, since the disk only stands in for a backend.
  slowdown: 'slowdown of',
  'transfer-leader': 'transfer of leadership to',
  'wipe-disk': 'wiped disk on',
};

const PHASE_NOUNS: Readonly<Record<string, string>> = {
  diurnal: 'daily cycle',
  'flash-crowd': 'flash crowd',
  'hot-key': 'hot key',
  ramp: 'rate ramp',
  step: 'rate step',
  'thundering-herd': 'thundering herd',
};

/** Names a fault, in the same way for lines, pictures, charts and tables: `slow disk on data-8`. */
export function nameFault({ kind, targets }: { readonly kind: string; readonly targets: readonly string[] }): string {
  if (targets.length === 0) return nameKindOfFault(kind);
  return `${FAULT_NOUNS[kind] ?? `${kind} fault on`} ${formatNames(targets, 4)}`;
}

export function nameKindOfFault(kind: string): string {
  return FAULT_NOUNS[kind]?.replace(/ (of|on|to)$/, '') ?? kind;
}

export function nameKindOfPhase(kind: string): string {
  return PHASE_NOUNS[kind] ?? kind;
}
