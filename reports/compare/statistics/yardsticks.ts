import type { RunRecord } from '../../../sim/record/schema.ts';
import type { Trials } from './trials.ts';

/** What users ask of a cluster, which its operator cannot choose. */
const DEMAND_SETTINGS = ['traffic.rate', 'traffic.hottestKeyFactor', 'traffic.keys.popularity'];

/**
 * Variants that run the baseline's cluster under a load against which no remedy is tried, such as today's beside a
 * doubled one. They show what the load costs, and cannot be recommended.
 */
export function findYardstickVariants(trials: Trials): readonly string[] {
  const runs = trials.variants.flatMap((variant) => trials.ran(variant)[0] ?? []);
  const [baseline] = trials.ran(trials.baseline);
  if (baseline === undefined) return [];
  const untreated = runs.filter((run) => differingSettings(run, baseline).every(isDemandSetting));
  const remedies = runs.filter((run) => !untreated.includes(run));
  const yardsticks = untreated.filter((run) =>
    remedies.every((remedy) => differingSettings(run, remedy).some(isDemandSetting)),
  );
  return yardsticks.length === untreated.length ? [] : yardsticks.map(({ variant }) => variant.name);
}

/** The paths that two variants set differently. */
export function differingSettings({ variant: one }: RunRecord, { variant: other }: RunRecord): string[] {
  return Object.keys({ ...one.settings, ...other.settings }).filter(
    (path) => one.settings[path] !== other.settings[path],
  );
}

function isDemandSetting(path: string): boolean {
  return DEMAND_SETTINGS.some((demand) => `${path}.`.startsWith(`${demand}.`));
}
