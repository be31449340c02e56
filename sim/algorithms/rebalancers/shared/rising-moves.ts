import type { NodeId } from '../../../host.ts';
import type { PlannedMove, RebalanceView } from '../rebalancer.ts';
import { BytesPerNode, type Prediction, predictBalance, predictHeat } from './balance.ts';

const tolerance = 1e-9;

/**
 * The moves of a plan that would worsen balance, each with the reason:
 * - all heat moves, if the hottest node would get hotter;
 * - all load moves, if the fullest node would get fuller;
 * - join moves that overfill their new node.
 *
 * Evacuations are never refused. Nor are moves to the placement's target: a placement answers for its own evenness.
 */
export function risingMoves(view: RebalanceView, plan: readonly PlannedMove[]): ReadonlyMap<PlannedMove, string> {
  if (plan.every((move) => followsPlacement(view, move))) return new Map();
  const forHeat = plan.filter(({ cause }) => cause === 'heat');
  const others = forHeat.length === 0 ? plan : plan.filter(({ cause }) => cause !== 'heat');
  const rising = new Map<PlannedMove, string>();
  if (others.length > 0) addFilling(view, others, predictBalance(view, others), rising);
  const heat = forHeat.length === 0 ? undefined : predictHeat(view, forHeat);
  if (heat !== undefined && rises(heat))
    for (const move of forHeat) if (!followsPlacement(view, move)) rising.set(move, whyRising('hottest', heat));
  return rising;
}

/** Whether a move takes a replica from outside the placement's target into it, whatever its cause. */
export function isToTarget(
  { from, to, asReader }: Pick<PlannedMove, 'from' | 'to' | 'asReader'>,
  target: readonly NodeId[],
): boolean {
  return !asReader && target.includes(to) && !target.includes(from);
}

function followsPlacement(view: RebalanceView, move: PlannedMove): boolean {
  return isToTarget(move, view.partitions[move.partition]?.target ?? []);
}

function addFilling(
  view: RebalanceView,
  plan: readonly PlannedMove[],
  prediction: Prediction,
  rising: Map<PlannedMove, string>,
): void {
  if (!rises(prediction)) return;
  const bytesPerNode = new BytesPerNode(view);
  for (const move of plan) {
    if (followsPlacement(view, move)) {
      bytesPerNode.carryOut(move);
      continue;
    }
    if (move.cause === 'load') {
      rising.set(move, whyRising('fullest', prediction));
      continue;
    }
    const most = bytesPerNode.balance().max;
    bytesPerNode.carryOut(move);
    const reached = bytesPerNode.relative(move.to);
    if (move.cause !== 'join' || reached <= most * (1 + tolerance)) continue;
    bytesPerNode.carryOut({ ...move, from: move.to, to: move.from });
    rising.set(
      move,
      `it would raise ${move.to} to ${reached.toFixed(3)} of its share, over the fullest, ${most.toFixed(3)}`,
    );
  }
}

function rises({ before, after }: Prediction): boolean {
  return after.max > before.max * (1 + tolerance);
}

function whyRising(which: 'fullest' | 'hottest', { before, after }: Prediction): string {
  return `the plan would raise the ${which} node from ${before.max.toFixed(3)} to ${after.max.toFixed(3)} of its share`;
}
