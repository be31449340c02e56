import type { AddedFault } from './config.ts';

/** A fault that the reader can inject into a node. */
export interface FaultAction extends Pick<AddedFault, 'kind' | 'mode'> {
  readonly verb: string;
  /** The part of the node that is slowed. */
  readonly slowed?: string;
}

const CRASH: FaultAction = { verb: 'Crash', kind: 'crash' };
const DATA_NODE_ACTIONS: readonly FaultAction[] = [
  CRASH,
  { verb: 'Slow', kind: 'slow-disk', slowed: 'disk' },
  { verb: 'Drain', kind: 'drain' },
  { verb: 'Lose', kind: 'crash', mode: 'machine' },
];
const OTHER_NODE_ACTIONS: readonly FaultAction[] = [CRASH, { verb: 'Slow', kind: 'slow-cpu', slowed: 'processor' }];

export function actionsFor({ role }: { readonly role: string }): readonly FaultAction[] {
  return role === 'data' ? DATA_NODE_ACTIONS : OTHER_NODE_ACTIONS;
}
