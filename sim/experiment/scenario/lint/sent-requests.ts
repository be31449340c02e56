import { Kernel } from '../../../simulator/kernel/kernel.ts';
import { mergeByTime } from '../../../traffic/merge.ts';
import type { TrafficPlan } from '../../../traffic/plan.ts';
import type { Operation } from '../../../traffic/request.ts';

/** Whether the traffic has a request of this kind, and of at most this size. */
export type HasRequestPredicate = (op: Operation, maxBytes?: number) => boolean;

/**
 * Builds a memoised test of whether the traffic has a kind of request. It may scan all traffic: a sample cannot prove
 * absence, since a log may write first and read later.
 */
export function createHasRequestPredicate(plan: TrafficPlan): HasRequestPredicate {
  const answers = new Map<string, boolean>();
  return (op, maxBytes = Infinity) => {
    const question = `${op} ${maxBytes}`;
    return answers.getOrInsertComputed(question, () => hasRequest(plan, op, maxBytes));
  };
}

function hasRequest(plan: TrafficPlan, wanted: Operation, maxBytes: number): boolean {
  const kernel = new Kernel('lint');
  const sources = plan.loads((purpose) => kernel.stream(purpose)).map(({ source }) => source);
  for (const { op, sizeBytes, detail } of mergeByTime(sources, plan.durationMs)) {
    const isWanted = op === wanted || (wanted === 'get' && detail?.readFirst);
    if (isWanted && (detail?.range?.lengthBytes ?? sizeBytes) <= maxBytes) return true;
  }
  return false;
}
