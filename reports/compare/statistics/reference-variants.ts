import type { RunRecord } from '../../../sim/record/schema.ts';
import type { Trials } from './trials.ts';

/** The settings that describe the clients' demand, which a cluster's operator cannot choose. */
const DEMAND_SETTINGS = ['traffic.rate', 'traffic.hottestKeyFactor', 'traffic.keys.popularity'];

/**
 * Finds the reference variants: the baseline's cluster under a load against which no remedy is tried, such as today's
 * load beside a doubled load. They show what the load costs, and cannot be recommended.
 */
export function findReferenceVariants(trials: Trials): readonly string[] {
  const runs = trials.variants.flatMap((variant) => trials.ran(variant)[0] ?? []);
  const [baseline] = trials.ran(trials.baseline);
  if (baseline === undefined) return [];
  const untreated = runs.filter((run) => differingSettings(run, baseline).every(isDemandSetting));
  const remedies = runs.filter((run) => !untreated.includes(run));
  const references = untreated.filter((run) =>
    remedies.every((remedy) => differingSettings(run, remedy).some(isDemandSetting)),
  );
  return references.length === untreated.length ? [] : references.map(({ variant }) => variant.name);
}

/** The paths of the settings in which two variants differ. */
export function differingSettings({ variant: one }: RunRecord, { variant: other }: RunRecord): string[] {
  return Object.keys({ ...one.settings, ...other.settings }).filter(
    (path) => one.settings[path] !== other.settings[path],
  );
}

function isDemandSetting(path: string): boolean {
  return DEMAND_SETTINGS.some((demand) => `${path}.`.startsWith(`${demand}.`));
}
