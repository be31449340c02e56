/**
 * Limits retries so that they do not feed an overload. A caller asks before each retry. One instance for each caller.
 */
export interface RetryBudget {
  /** A request that is not itself a retry is being sent. */
  earn?(): void;
  /**
   * An attempt, the first or a retry, has succeeded, or failed so that another may succeed. Not called if the request
   * itself was at fault, or its caller gave up. Called before {@link spend}.
   */
  ended?(well: boolean): void;
  /** Takes one retry from the budget; false if none is left. */
  spend(): boolean;
}
