import { CappedList } from '../../../record/cluster/capped-list.ts';
import { RefusedMoveCounter } from '../../../record/refusals.ts';
import { roundTime } from '../../../record/round.ts';
import { DECISION_BY_OPERATOR, type DecisionRecord } from '../../../record/schema.ts';
import type { StoreEvent } from '../../../store/events.ts';

const MAX_DECISIONS = 200;
const MAX_REJECTED = 12;

/** Lists metadata's decisions, and counts the moves that it refuses. */
export class DecisionRecorder {
  readonly list = new CappedList<DecisionRecord>(MAX_DECISIONS);
  readonly refusals = new RefusedMoveCounter();

  onDecision(event: Extract<StoreEvent, { kind: 'decision' }>, nowMs: number): void {
    const { by, subject, chose, why, rejected } = event;
    // A full cluster would have one of these for each disk.
    if (nowMs === 0 && by === 'capacity') return;
    this.refusals.onDecision(event, nowMs);
    this.list.add(
      { atMs: roundTime(nowMs), by, subject, chose, why, rejected: rejected.slice(0, MAX_REJECTED) },
      by === DECISION_BY_OPERATOR,
    );
  }
}
