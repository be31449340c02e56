import { faultKindRow, type NodeRecord } from '../../../sim/record/schema.ts';
import { formatNames } from '../format.ts';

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
  return `${nounOf(kind) ?? `${kind} fault on`} ${formatNames(targets, 4)}`;
}

type NamedNode = Pick<NodeRecord, 'id' | 'name' | 'host' | 'group'>;

/** The user's names for these nodes. All disks of a group or host go by its name, unless they have their own. */
export function nameTargets(targets: readonly string[], nodes: readonly NamedNode[]): string[] {
  const hit = new Set(targets);
  const struck = nodes.filter(({ id }) => hit.has(id));
  const wholeOf = (part: 'group' | 'host') => {
    const whole = new Set(struck.map((node) => node[part]));
    for (const node of nodes) if (whole.has(node[part]) && !hit.has(node.id)) whole.delete(node[part]);
    return whole;
  };
  const groups = wholeOf('group');
  const hosts = wholeOf('host');
  const nameOf = ({ id, name, host, group }: NamedNode) => {
    if (group !== undefined && groups.has(group)) return `group ${group}`;
    return name ?? (host !== undefined && hosts.has(host) ? host : id);
  };
  const names = new Map(struck.map((node) => [node.id, nameOf(node)]));
  return [...new Set(targets.map((id) => names.get(id) ?? id))];
}

export function nameKindOfFault(kind: string): string {
  return nounOf(kind)?.replace(/ (of|on|to)$/, '') ?? kind;
}

function nounOf(kind: string): string | undefined {
  // Reports on a proxy call a slow disk a slowdown, since the disk only stands in for a backend.
  return kind === 'slowdown' ? 'slowdown of' : faultKindRow(kind)?.noun;
}

export function nameKindOfPhase(kind: string): string {
  return PHASE_NOUNS[kind] ?? kind;
}
