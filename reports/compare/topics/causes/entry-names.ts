import type { CauseReplays, ScriptEntry } from '../../../../sim/record/schema.ts';
import { formatMs, shorten } from '../../../answer/format.ts';
import { nameFault, nameKindOfPhase } from '../../../answer/messages/script.ts';

const GROUPS: Readonly<Record<string, string>> = {
  all: 'all servers and clients',
  servers: 'all servers',
  'host-*': 'the hosts',
  'role:client': 'the clients',
  'role:data': 'the data nodes',
  'role:gateway': 'the gateways',
  'role:metadata': 'the metadata nodes',
};

/** Names a fault or traffic phase: `the delay on data-2`. Entries with the same name also get their time, or path. */
export function nameFaultOrPhase(path: string, { entries }: Pick<CauseReplays, 'entries'>): string {
  const entry = entries.find((each) => each.path === path);
  if (entry === undefined) return path;
  const name = plainName(entry);
  const alike = entries.filter((other) => other !== entry && plainName(other) === name);
  if (alike.length === 0) return name;
  return alike.some(({ atMs }) => atMs === entry.atMs) ? `${name} (${path})` : `${name} at ${formatMs(entry.atMs)}`;
}

export function isTrafficPhase({ path }: Pick<ScriptEntry, 'path'>): boolean {
  return path.startsWith('traffic.');
}

function plainName(entry: ScriptEntry): string {
  const { kind, of } = entry;
  if (kind === 'load') return `the ${shorten(of.join())} traffic`;
  if (isTrafficPhase(entry))
    return `the ${nameKindOfPhase(kind)} in ${of[0] === undefined ? 'traffic' : `the ${shorten(of[0])} traffic`}`;
  if (of.length === 0) return `the ${kind} entry`;
  const targets = of.map(
    (target) => GROUPS[target] ?? target.replace(/^host:(?=host)/, '').replace(/^(zone|rack|host|group):/, '$1 '),
  );
  return `the ${nameFault({ kind, targets })}`;
}
