import type { OperationEndEvent } from '../../record/operations.ts';
import type { SequentialModel } from './model.ts';

/**
 * An operation on one key, with its outcome. An undefined `generation` means that the outcome is unknown, and a
 * checksum of 0 that the content is. `onlyIf` is the generation that a conditional write expects, 0 for an absent key.
 */
export type StoreOp =
  | {
      readonly kind: 'write';
      readonly generation: number | undefined;
      readonly checksum: number;
      readonly onlyIf?: number | undefined;
    }
  | { readonly kind: 'delete'; readonly generation: number | undefined; readonly onlyIf?: number | undefined }
  | { readonly kind: 'found'; readonly generation: number; readonly checksum: number }
  | { readonly kind: 'missing' }
  /** A write whose condition failed. */
  | { readonly kind: 'refused'; readonly onlyIf: number };

/**
 * The possible state of a key. Generations of a key only rise, also across deletions. If an operation of unknown
 * outcome made the last one, only a lower bound is known. Adding 0.5 marks a generation as deleted.
 */
export type KeyState =
  | { readonly kind: 'absent'; readonly generation: number }
  | { readonly kind: 'version'; readonly generation: number; readonly exact: boolean; readonly checksum: number }
  /** The key may be absent or hold any version whose generation is at least `generation`. */
  | { readonly kind: 'anything'; readonly generation: number };

export const NEVER_WRITTEN: KeyState = { kind: 'absent', generation: 0 };

/**
 * The sequential specification of one key of the store. A read returns the newest write, by generation and content. A
 * deleted key is missing until it is written again.
 */
export const sequentialKeyModel: SequentialModel<KeyState, StoreOp> = {
  initial: NEVER_WRITTEN,
  step(state, op) {
    switch (op.kind) {
      case 'write':
        return mayBe(state, op.onlyIf) ? written(state, op.generation, op.checksum) : undefined;
      case 'delete':
        return mayBe(state, op.onlyIf) ? deleted(state, op.generation) : undefined;
      case 'refused':
        return mustBe(state, op.onlyIf) ? undefined : state;
      case 'found':
        return found(state, op.generation, op.checksum);
      case 'missing':
        return missing(state);
    }
  },
  keyOf: (state) =>
    state.kind === 'version'
      ? `${state.exact ? '=' : '>'}${state.generation} ${state.checksum}`
      : `${state.kind} ${state.generation}`,
  isRead: ({ kind }) => kind !== 'write' && kind !== 'delete',
  isOverwrite: (op) => (op.kind === 'write' || op.kind === 'delete') && op.onlyIf === undefined,
  effectOf(op) {
    if (op.kind !== 'write' && op.kind !== 'delete') return op.kind;
    const effect = op.kind === 'write' ? `write ${op.checksum}` : op.kind;
    return op.onlyIf === undefined ? effect : `${effect} if ${op.onlyIf}`;
  },
  isTooLate,
  rankOf(op) {
    if (op.kind === 'missing' || op.kind === 'refused') return undefined;
    // A read ranks after the write of its version, and before the next write.
    return op.kind === 'found' ? op.generation + 0.5 : op.generation;
  },
  describe(op) {
    if (op.kind === 'missing') return 'a read that found nothing';
    if (op.kind === 'refused') return `a write refused because ${conditionOf(op.onlyIf)} did not hold`;
    const of = op.generation === undefined ? 'of unknown outcome' : `of generation ${op.generation}`;
    if (op.kind === 'found') return `a read ${of}`;
    return `a ${op.kind} ${of}${op.onlyIf === undefined ? '' : ` on condition of ${conditionOf(op.onlyIf)}`}`;
  },
  describeState(state) {
    if (state.kind === 'anything') return `anything from generation ${Math.ceil(state.generation)} on`;
    if (state.kind === 'version') return `generation ${state.exact ? '' : 'above '}${state.generation}`;
    return state.generation === 0 ? 'never written' : `deleted, generation ${Math.floor(state.generation)}`;
  },
};

/**
 * Converts a client's operation to the model's form, and says whether it certainly took effect. Returns undefined if
 * the operation says nothing about the key.
 */
export function storeOpOf(event: OperationEndEvent): { readonly op: StoreOp; readonly certain: boolean } | undefined {
  const { op, status, generation, checksum } = event;
  const onlyIf = expectationOf(event);
  if (op === 'list' || status === 'failed') return undefined;
  if (op === 'get' || op === 'head') {
    if (status !== 'ok') return undefined;
    if (event.missing) return { op: { kind: 'missing' }, certain: true };
    return generation > 0 ? { op: { kind: 'found', generation, checksum }, certain: true } : undefined;
  }
  const certain = status === 'ok';
  if (certain && generation === 0) {
    // Deleting a missing key counts as reading it as missing. A copy without a source says nothing about its target.
    if (event.missing) return op === 'delete' ? { op: { kind: 'missing' }, certain } : undefined;
    return onlyIf === undefined ? undefined : { op: { kind: 'refused', onlyIf }, certain };
  }
  const made = certain ? generation : undefined;
  // The condition of a write of unknown outcome is ignored: it would only add configurations.
  if (!certain)
    return {
      op: op === 'delete' ? { kind: op, generation: made } : { kind: 'write', generation: made, checksum },
      certain,
    };
  return {
    op:
      op === 'delete'
        ? { kind: 'delete', generation: made, onlyIf }
        : { kind: 'write', generation: made, checksum, onlyIf },
    certain,
  };
}

function expectationOf({ condition }: OperationEndEvent): number | undefined {
  if (condition === undefined || condition.kind === 'none') return undefined;
  return condition.kind === 'if-absent' ? 0 : condition.generation;
}

function conditionOf(onlyIf: number): string {
  return onlyIf === 0 ? 'absence' : `generation ${onlyIf}`;
}

/** True if `generation`, 0 for none, may be the current one. */
function mayBe(state: KeyState, generation: number | undefined): boolean {
  if (generation === undefined) return true;
  if (generation === 0) return state.kind !== 'version';
  if (state.kind === 'absent') return false;
  if (state.kind === 'anything') return generation >= state.generation;
  return state.exact ? generation === state.generation : generation > state.generation;
}

/** True if `generation`, 0 for none, is surely the current one. */
function mustBe(state: KeyState, generation: number): boolean {
  if (generation === 0) return state.kind === 'absent';
  return state.kind === 'version' && state.exact && state.generation === generation;
}

/** Whether an operation reports a generation that is already replaced. */
function isTooLate(state: KeyState, op: StoreOp): boolean {
  if (op.kind === 'missing' || op.kind === 'refused' || op.generation === undefined) return false;
  if (op.generation !== state.generation) return op.generation < state.generation;
  if (op.kind !== 'found') return true;
  return state.kind === 'absent' || (state.kind === 'version' && !state.exact);
}

function written(state: KeyState, generation: number | undefined, checksum: number): KeyState | undefined {
  if (generation === undefined) return { kind: 'version', generation: state.generation, exact: false, checksum };
  return generation > state.generation ? { kind: 'version', generation, exact: true, checksum } : undefined;
}

function deleted(state: KeyState, generation: number | undefined): KeyState | undefined {
  // Deleting an absent key creates no generation.
  if (state.kind === 'absent') return generation === undefined ? state : undefined;
  if (generation === undefined) return { kind: 'absent', generation: state.generation };
  return generation > state.generation ? { kind: 'absent', generation } : undefined;
}

function found(state: KeyState, generation: number, checksum: number): KeyState | undefined {
  switch (state.kind) {
    case 'absent':
      return undefined;
    case 'anything':
      return generation >= state.generation ? { kind: 'version', generation, exact: true, checksum } : undefined;
    case 'version': {
      if (state.checksum !== checksum && state.checksum !== 0 && checksum !== 0) return undefined;
      if (state.exact ? generation !== state.generation : generation <= state.generation) return undefined;
      // A HEAD request returns only the generation, so the known checksum is kept.
      const known = state.checksum === 0 ? checksum : state.checksum;
      return state.exact && known === state.checksum
        ? state
        : { kind: 'version', generation, exact: true, checksum: known };
    }
  }
}

function missing(state: KeyState): KeyState | undefined {
  if (state.kind === 'version') return undefined;
  return state.kind === 'absent' ? state : { kind: 'absent', generation: state.generation };
}
