import type { TrialKey } from './fuzz-trial.ts';

/** Trials that once failed, with the bug that was fixed. CI runs them all. Add a line with each such fix. */
export const FAILED_TRIALS: readonly (TrialKey & { readonly cause: string })[] = [
  { seed: 31_000_612, cause: 'the read-back overloaded a store with time-outs of 50 ms' },
  { seed: 31_002_012, cause: 'leases ran out where metadata took longer than a heartbeat’s interval to answer' },
  { seed: 31_002_182, cause: 'a copy about to be dropped was taken for a leftover' },
  { seed: 31_002_317, cause: 'a reported loss of a large object’s second block was held against the store' },
  { seed: 52_000_682, cause: 'a disk stall outlasted its fault by ten seconds' },
  { seed: 77, cause: 'half of an exchange began while the hysteresis held the other half back' },
  { seed: 62_000_005, focus: 'hung-leaders', cause: 'a slowed sync outlasted its fault by five seconds' },
  { seed: 62_000_023, focus: 'hung-leaders', cause: 'the same' },
  { seed: 64_000_027, focus: 'lost-disks', cause: 'a leader that had crashed counted as deposed at the next election' },
  { seed: 63_000_836, cause: 'the time allowed for a scrub left out its seeks' },
  { seed: 64_000_021, focus: 'slow-metadata', cause: 'a map that was committed during an election was never reported' },
  { seed: 63_002_798, cause: 'the same' },
  {
    seed: 64_000_028,
    focus: 'slow-metadata',
    cause: 'moves were judged by weights that changed after they were planned',
  },
  { seed: 64_000_045, focus: 'small-disks', cause: 'a full cluster was expected to repair' },
  { seed: 64_000_060, focus: 'small-disks', cause: 'the same' },
  { seed: 64_000_094, focus: 'short-timeouts', cause: 'the read-back gave up on keys that it had crowded out itself' },
  { seed: 63_005_686, cause: 'moves were blamed for writes that came after their plan' },
  { seed: 63_005_894, cause: 'a rebalancer that never moves data was expected to separate zones again' },
  { seed: 65_000_025, focus: 'slow-metadata', cause: 'the search drew a time-out shorter than the round trip' },
  { seed: 65_000_068, focus: 'slow-metadata', cause: 'the same' },
  { seed: 63_008_465, cause: 'the read-back began before a block that a restart had dropped was repaired' },
  { seed: 71_000_063, focus: 'weights', cause: 'half of an exchange began while metadata refused the other half' },
  { seed: 71_000_086, focus: 'weights', cause: 'the same' },
  { seed: 72_000_002, focus: 'weights', cause: 'a small change of weight was allowed to move less than one replica' },
  { seed: 70_001_306, cause: 'a draining node that was cut off left with the only copy of some blocks' },
];
