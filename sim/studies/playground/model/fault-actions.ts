import { zoneName } from '../../../../reports/charts/data/names.ts';
import type { NodeRecord } from '../../../record/schema.ts';
import type { AddedFault, FaultTarget } from './config.ts';

/** A fault that the reader can inject. */
export interface FaultAction extends Pick<AddedFault, 'kind' | 'mode'> {
  readonly verb: string;
  readonly hasFactor?: true;
}

const CRASH: FaultAction = { verb: 'Crash', kind: 'crash' };
const DATA_NODE_ACTIONS: readonly FaultAction[] = [
  CRASH,
  { verb: 'Slow', kind: 'slow-disk', hasFactor: true },
  { verb: 'Drain', kind: 'drain' },
  { verb: 'Lose', kind: 'crash', mode: 'machine' },
];
const OTHER_NODE_ACTIONS: readonly FaultAction[] = [CRASH, { verb: 'Slow', kind: 'slow-cpu', hasFactor: true }];

export function actionsFor({ role, drained }: Pick<FaultTarget, 'role' | 'drained'>): readonly FaultAction[] {
  if (role !== 'data') return OTHER_NODE_ACTIONS;
  return DATA_NODE_ACTIONS.filter(({ kind }) => kind !== 'drain' || drained?.length !== 0);
}

/** An action on a target, as a scenario writes it. */
export function writtenFault({ kind, mode }: FaultAction, { id, drained }: FaultTarget) {
  return { kind, mode, target: (kind === 'drain' && drained) || id };
}

type PlacedNode = Pick<NodeRecord, 'id' | 'name' | 'role' | 'host' | 'rack' | 'zone'> & { readonly standby?: boolean };

/**
 * A node, and for a data node its host, rack and zone. A host of one disk, a zone's only rack and a cluster's only zone
 * are left out.
 */
export function targetsAround(node: PlacedNode, nodes: readonly PlacedNode[]): FaultTarget[] {
  const { id, name = id, role, host, rack, zone } = node;
  const data = nodes.filter((each) => role === 'data' && each.role === 'data');
  const inZone = data.filter((each) => each.zone === zone);
  const inRack = inZone.filter((each) => each.rack === rack);
  const running = (members: readonly PlacedNode[]) => members.flatMap((each) => (each.standby ? [] : each.id));
  return [
    { id, name },
    host && data.some((each) => each.host === host && each.id !== id) && { id: `host:${host}`, name: host },
    inRack.length < inZone.length && {
      id: `rack:${zone}/${rack}`,
      name: `rack ${zone}/${rack}`,
      drained: running(inRack),
    },
    inZone.length < data.length && { id: `zone:${zone}`, name: zoneName(zone), drained: running(inZone) },
  ].flatMap((target) => (target ? { ...target, role } : []));
}
