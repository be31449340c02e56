/**
 * The sequential specification against which a concurrent history is checked. An operation carries its outcome, so
 * `step` also says whether that outcome was possible.
 *
 * States are immutable. A state may be symbolic and stand for several possible ones; a later read may narrow it.
 */
export interface SequentialModel<State, Op> {
  readonly initial: State;
  /** The state after `op`, or undefined if `op` can't have had its outcome in `state`. */
  step(state: State, op: Op): State | undefined;
  /** Equal for equal states only. */
  keyOf(state: State): string;
  /** An operation that changes no object, whatever its state. */
  isRead(op: Op): boolean;
  /**
   * An operation that overwrites the effect of one of unknown outcome right before it. Saves the search such pairs;
   * optional.
   */
  isOverwrite?(op: Op): boolean;
  /** Operations of unknown outcome with the same text have the same effect. */
  effectOf(op: Op): string;
  /**
   * True only if `op` can't have had its outcome in `state` nor in any that may follow. Saves the search all
   * configurations in which an open operation could no longer take effect; optional.
   */
  isTooLate?(state: State, op: Op): boolean;
  /**
   * Two operations that have a rank take effect in order of rank in every legal sequence. Saves the search all other
   * orders; optional.
   */
  rankOf?(op: Op): number | undefined;
  describe(op: Op): string;
  describeState(state: State): string;
}
