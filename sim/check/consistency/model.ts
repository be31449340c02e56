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
  /** Returns a string that identifies a state: two states have the same key only if they are equal. */
  keyOf(state: State): string;
  /** Whether the operation leaves the object unchanged in every state. */
  isRead(op: Op): boolean;
  /**
   * Whether the operation erases the effect of the one before it. This optional hint lets the search skip such pairs
   * among operations of unknown outcome.
   */
  isOverwrite?(op: Op): boolean;
  /** Describes an operation's effect. Operations of unknown outcome with the same description are interchangeable. */
  effectOf(op: Op): string;
  /**
   * True only if `op` can't have had its outcome in `state` nor in any that may follow. This optional hint lets the
   * search drop configurations in which an open operation can no longer take effect.
   */
  isTooLate?(state: State, op: Op): boolean;
  /**
   * Returns an operation's rank, if it has one. Ranked operations take effect in rank order in every legal sequence, so
   * this optional hint lets the search skip all other orders.
   */
  rankOf?(op: Op): number | undefined;
  describe(op: Op): string;
  describeState(state: State): string;
}
