import type { PlannedMove, Rebalancer } from '../../../algorithms/rebalancers/rebalancer.ts';
import type { PlannerWait } from '../../background-work.ts';

/** The rules by which metadata refuses a planned move. */
export const MOVE_RULES = {
  possible: 'a move takes an existing replica to a known node that lacks it',
  oneAtATime: 'a partition makes one move at a time',
  healthy: 'the receiver must be a healthy member',
  dropped: 'the receiver must have dropped its former copy',
  room: 'the receiver must have room',
  noReturn: 'a partition must not soon return to a node that it left',
  spread: 'a move for balance must not lower redundancy',
  backOff: 'a failed transfer is not repeated at once',
  fullest: 'a plan must not make the fullest node fuller',
  hottest: 'a plan must not make the hottest node hotter',
} as const;

/** The rules that cease to refuse a move after a time, and the setting of that time. */
export const TIMERS_OF_RULES: Readonly<Record<string, PlannerWait>> = {
  [MOVE_RULES.noReturn]: 'hysteresisMs',
  [MOVE_RULES.backOff]: 'backoffMs',
  [MOVE_RULES.dropped]: 'dropGraceMs',
};

export interface MoveRejection {
  readonly kind: 'refused';
  readonly rule: string;
  /** How this move breaks the rule. */
  readonly why: string;
}

/** What metadata does with a planned move. */
export type MoveVerdict =
  MoveRejection | { readonly kind: 'waits'; readonly why: string } | { readonly kind: 'started' };

export function refused(rule: keyof typeof MOVE_RULES, why: string): MoveRejection {
  return { kind: 'refused', rule: MOVE_RULES[rule], why };
}

/** A rebalancer that a debugger has wrapped, to hear what becomes of its plans. */
export interface WatchedRebalancer extends Rebalancer {
  /** The next plan gets verdicts. A dry run answers an operator, and starts nothing. */
  onRound?(kind: 'real' | 'dry-run'): void;
  /** A plan that is kept for several rounds may get a later verdict on the same move. */
  onVerdict?(move: PlannedMove, verdict: MoveVerdict): void;
}
