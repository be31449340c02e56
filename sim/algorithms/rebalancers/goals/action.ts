import { type Member, ofLeaders, type Replica, type Resource } from './cluster.ts';

/** An action of a goal: move a replica, transfer leadership, or swap two replicas. */
export type Action =
  | { readonly kind: 'move'; readonly replica: Replica; readonly from: Member; readonly to: Member }
  /** `replica` leads until now, the one on `to` from now on. */
  | { readonly kind: 'lead'; readonly replica: Replica; readonly from: Member; readonly to: Member }
  /** `other` comes back from `to`. */
  | {
      readonly kind: 'swap';
      readonly replica: Replica;
      readonly other: Replica;
      readonly from: Member;
      readonly to: Member;
    };

/** A goal or a rule that may refuse the actions of later goals. */
export interface Judge {
  /** Whether the action makes nothing worse. */
  accepts(action: Action): boolean;
}

/** The net amount of a resource that an action moves from `from` to `to`. For a leader, all transferable load counts. */
export function flowOf(action: Action, resource: Resource): number {
  const load = action.replica.load[resource];
  if (action.kind === 'swap') return load - action.other.load[resource];
  return action.kind === 'move' || ofLeaders.has(resource) ? load : 0;
}

/** Which of the two replicas of a swap has to move first, since they move one by one: the one that goes to the emptier disk. */
export function firstOf({ replica, other, from, to }: Extract<Action, { kind: 'swap' }>): Replica {
  return to.usage('disk') <= from.usage('disk') ? replica : other;
}
