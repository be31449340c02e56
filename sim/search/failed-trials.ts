import type { TrialKey } from './fuzz-trial.ts';

/** Trials that once failed, with the bug that was fixed. CI runs them all. Add a line with each such fix. */
export const FAILED_TRIALS: readonly (TrialKey & { readonly mended: string })[] = [
  { seed: 31_000_612, mended: 'the read-back overloaded a store with time-outs of 50 ms' },
  { seed: 31_002_012, mended: 'leases ran out where metadata took longer than a heartbeat’s interval to answer' },
  { seed: 31_002_182, mended: 'a copy about to be dropped was taken for a leftover' },
  { seed: 31_002_317, mended: 'a reported loss of a large object’s second block was held against the store' },
  { seed: 52_000_682, mended: 'a disk stall outlasted its fault by ten seconds' },
  { seed: 77, mended: 'half of an exchange began while the hysteresis held the other half back' },
  { seed: 62_000_005, focus: 'hung-leaders', mended: 'a slowed sync outlasted its fault by five seconds' },
  { seed: 62_000_023, focus: 'hung-leaders', mended: 'the same' },
];
