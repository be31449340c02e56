/** How much worse than the baseline a figure may be. The larger of the two limits applies. */
export interface Allowance {
  /** The allowance in percent of the baseline's mean over the seeds. */
  readonly worsePercent: number;
  /** The allowance in the figure's own unit. */
  readonly worseAbsolute: number;
}

/**
 * The rule by which the gate judges one figure, as set in the scenario's `gate`.
 *
 * - `paired`: regressed only if the difference to the baseline, paired by seed, significantly exceeds the allowance.
 *   This suits figures that vary with any harmless change.
 * - `band`: regressed if the mean over the seeds is worse by more than the allowance, without a statistical test.
 * - `exact`: each seed must give the same value as before.
 * - `ratchet`: no seed may be worse than before. An accepted improvement becomes the new limit.
 * - `budget`: each seed must be within fixed limits, whatever the baseline.
 */
export type Policy = (
  | ({ readonly kind: 'paired' } & Allowance)
  | ({ readonly kind: 'band' } & Allowance)
  | { readonly kind: 'exact' }
  | { readonly kind: 'ratchet' }
  | { readonly kind: 'budget'; readonly max?: number | undefined; readonly min?: number | undefined }
) & {
  /** Overrides whether lower or higher values of the figure are better. */
  readonly better?: 'lower' | 'higher' | undefined;
};

/** The policy of each gated figure, keyed by the figure's name. */
export type Policies = Readonly<Record<string, Policy>>;
