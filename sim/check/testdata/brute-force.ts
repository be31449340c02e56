import type { SequentialModel } from '../consistency/model.ts';
import type { RecordedOperation } from './history-judge.ts';

/** Decides linearizability from its definition, by trying all orders. It suits only histories of a few operations. */
export function isLinearizable<State, Op>(
  model: SequentialModel<State, Op>,
  history: readonly RecordedOperation<Op>[],
  state: State = model.initial,
): boolean {
  if (history.every(({ returned }) => returned === undefined)) return true;
  return history.some((operation) => {
    const rest = history.filter((other) => other !== operation);
    const mayBeFirst = rest.every(({ returned }) => returned === undefined || returned >= operation.called);
    const next = mayBeFirst ? model.step(state, operation.op) : undefined;
    return next !== undefined && isLinearizable(model, rest, next);
  });
}
