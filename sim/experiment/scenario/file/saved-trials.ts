import { isReplaceable } from '../../../base/files.ts';
import { withTimeUnits } from './plain-times.ts';
import { valueAt, withSetting } from './set-path.ts';

/** The sizes in the trials that `duel` and `durability` saved before 0.11.0, when `kb` and `mb` counted in 1,024s. */
const SAVED_SIZES = [
  { path: 'traffic.sizes.bytes', saved: '4kb', meant: '4KiB' },
  { path: 'traffic.sizes.smallBytes', saved: '16kb', meant: '16KiB' },
  { path: 'traffic.sizes.largeBytes', saved: '4mb', meant: '4MiB' },
];

/** Migrates a trial that evenkeel saved, so that it plays what it played then. Any other file stays as it is. */
export function migrateSavedTrial(file: string, raw: unknown): unknown {
  if (!isReplaceable(file, 'scenario of a duel') && !isReplaceable(file, 'scenario of a loss')) return raw;
  return SAVED_SIZES.filter(({ path, saved }) => valueAt(raw, path) === saved).reduce(
    (trial, { path, meant }) => withSetting(trial, { path, value: meant }),
    withTimeUnits(raw),
  );
}
