/** The work limit of one review, which amounts to a few seconds of processor time. */
const MAX_STEPS = 1_000_000;

/** What each kind of work costs, in proportion to its time. */
const STEPS = {
  'visit a value': 8,
  'compare with a name': 25,
  'load a value': 3,
  'load a variant': 1_000,
  'load the scenario': 15_000,
  'pass an entry': 0.3,
  'pass a field': 4,
  'explain a field': 1_500,
} as const;

/** Bounds the work of one review. It counts steps and not time, so that a file gets the same message everywhere. */
export class ValidationStepBudget {
  #steps = 0;

  /** @throws Error once the budget is spent */
  spend(work: keyof typeof STEPS, times = 1): void {
    this.#steps += STEPS[work] * times;
    if (this.#steps > MAX_STEPS) throw new Error('the review has spent its budget');
  }
}
