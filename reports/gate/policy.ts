/** How much worse a figure may be than the baseline: the larger of the two counts. */
export interface Allowance {
  /** In % of the baseline's mean over the seeds. */
  readonly worsePercent: number;
  /** In the figure's unit. */
  readonly worseAbsolute: number;
}

/**
 * What a scenario asks of one figure, as it is named in its `gate`.
 *
 * - `paired`: the seeds are a sample. Regressed only if the difference to the baseline, paired by seed, exceeds the
 *   allowance significantly. For figures that vary with any harmless change.
 * - `band`: these seeds are all that counts: regressed if their mean is worse by more than the allowance.
 * - `exact`: each seed gives what it gave before.
 * - `ratchet`: on no seed worse than before; what got better becomes the measure once it is accepted.
 * - `budget`: within these limits on each seed, whatever the baseline.
 */
export type Policy = (
  | ({ readonly kind: 'paired' } & Allowance)
  | ({ readonly kind: 'band' } & Allowance)
  | { readonly kind: 'exact' }
  | { readonly kind: 'ratchet' }
  | { readonly kind: 'budget'; readonly max?: number | undefined; readonly min?: number | undefined }
) & {
  /** Overrides the figure's direction. */
  readonly better?: 'lower' | 'higher' | undefined;
};

/** By figure. */
export type Policies = Readonly<Record<string, Policy>>;
