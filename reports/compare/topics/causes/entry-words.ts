import type { Replays, ScriptEntry } from '../../../../sim/record/schema.ts';
import { formatMs, formatNames, shorten } from '../../../answer/format.ts';

/** Kinds of fault that have a noun of their own, with the preposition that leads to their target. */
const FAULT_NOUNS: Readonly<Record<string, string>> = {
  'add-metadata-member': 'addition of',
  'add-nodes': 'addition of',
  'bandwidth-limit': 'bandwidth limit on',
  'bit-rot': 'bit rot on',
  'clock-drift': 'clock drift on',
  'clock-jump': 'clock jump on',
  clog: 'clogging of',
  crash: 'crash of',
  delay: 'delay on',
  disable: 'disabling of',
  'disk-bandwidth-limit': 'disk bandwidth limit on',
  'disk-stalls': 'stalling disk on',
  drain: 'drain of',
  'failure-log': 'failure log',
  flap: 'flapping of',
  'full-disk': 'full disk on',
  'iops-limit': 'IOPS limit on',
  isolate: 'isolation of',
  leave: 'departure of',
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

const GROUPS: Readonly<Record<string, string>> = {
  all: 'all servers and clients',
  servers: 'all servers',
  'role:client': 'the clients',
  'role:data': 'the data nodes',
  'role:gateway': 'the gateways',
  'role:metadata': 'the metadata nodes',
};

/** Names an entry by a singular noun: `the delay on data-2`. Its time, or else its path, tells it from its like. */
export function nameEntry(path: string, { entries }: Pick<Replays, 'entries'>): string {
  const entry = entries.find((each) => each.path === path);
  if (entry === undefined) return path;
  const name = plainName(entry);
  const alike = entries.filter((other) => other !== entry && plainName(other) === name);
  if (alike.length === 0) return name;
  return alike.some(({ atMs }) => atMs === entry.atMs) ? `${name} (${path})` : `${name} at ${formatMs(entry.atMs)}`;
}

export function isPhase({ path }: Pick<ScriptEntry, 'path'>): boolean {
  return path.startsWith('traffic.');
}

function plainName(entry: ScriptEntry): string {
  const { kind, of } = entry;
  if (kind === 'load') return `the ${shorten(of.join())} traffic`;
  if (isPhase(entry))
    return `the ${PHASE_NOUNS[kind] ?? kind} in ${of[0] === undefined ? 'traffic' : `the ${shorten(of[0])} traffic`}`;
  if (of.length === 0) return `the ${kind} entry`;
  const targets = of.map((target) => GROUPS[target] ?? target.replace(/^(zone|rack|host):/, '$1 '));
  return `the ${FAULT_NOUNS[kind] ?? `${kind} fault on`} ${formatNames(targets, 4)}`;
}
