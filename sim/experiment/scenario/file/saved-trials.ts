import { withTimeUnits } from './plain-times.ts';
import { valueAt, withSetting } from './set-path.ts';

/** The name and the question of each trial that `duel`, `durability` and the audit of figures save. */
const SAVED_TRIALS = [
  /^worst-for-.*: Does .* lose to /s,
  /^failure: What fails on seed \d/,
  /^data-loss: What does the store do when these/,
  /^fuzz-figures-\d+: Do the figures obey/,
];

/** Their sizes before 0.11.0, when `kb` and `mb` counted in 1,024s. */
const SAVED_SIZES = [
  { path: 'traffic.sizes.bytes', saved: '4kb', meant: '4KiB' },
  { path: 'traffic.sizes.smallBytes', saved: '16kb', meant: '16KiB' },
  { path: 'traffic.sizes.largeBytes', saved: '4mb', meant: '4MiB' },
];

export function isSavedTrial(scenario: unknown): boolean {
  const title = ['name', 'question']
    .map((field) => valueAt(scenario, field))
    .filter((text) => typeof text === 'string');
  return SAVED_TRIALS.some((pattern) => pattern.test(title.join(': ')));
}

/** Migrates a trial that evenkeel saved, so that it plays what it played then. Any other file stays as it is. */
export function migrateSavedTrial(raw: unknown): unknown {
  if (!isSavedTrial(raw)) return raw;
  return SAVED_SIZES.filter(({ path, saved }) => valueAt(raw, path) === saved).reduce(
    (trial, { path, meant }) => withSetting(trial, { path, value: meant }),
    withTimeUnits(raw),
  );
}
