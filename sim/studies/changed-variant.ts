import type { BatchScenario } from '../experiment/runner/batch-plan.ts';
import { isAtOrBelow, parseOverride } from '../experiment/scenario/file/override.ts';
import { settingText } from '../experiment/scenario/file/set-path.ts';
import { loadScenario } from '../experiment/scenario/load.ts';
import type { LoadedScenario } from '../experiment/scenario/loaded-scenario.ts';
import { settingsOfVariant } from '../experiment/scenario/variant.ts';
import { families } from '../experiment/schema/scenario-schema.ts';

/** Values by their path in a scenario. */
export type Settings = Readonly<Record<string, unknown>>;

/**
 * The arguments of `--set` that give one variant these settings. They go into the variant itself where it would
 * overrule a plain path, or where a plain path would change other variants too.
 */
export function setArguments(loaded: LoadedScenario, variant: string, settings: Settings): string[] {
  const own = settingsOfVariant(loaded, variant).map(({ path }) => path);
  const ofSet = Object.keys(loaded.scenario.variants[variant]?.set ?? {});
  const isOnly = (loaded.sweep?.axis.lines ?? Object.keys(loaded.scenario.variants)).length === 1;
  return Object.entries(settings).map(([path, value]) => {
    if (isOnly && !overlaps(path, own)) return settingText({ path, value });
    const family = families.find((each) => path === `cluster.${each}` && !overlaps(path, ofSet));
    return settingText({ path: `variants.${writtenName(loaded, variant)}.${family ?? `set.${path}`}`, value });
  });
}

/** The name under which a variant is written. The variants of a sweep are written once for all values. */
export function writtenName({ sweep }: LoadedScenario, variant: string): string {
  return sweep?.axis.lines.find(({ variants }) => variants.includes(variant))?.name ?? variant;
}

/** Whether a path is one of these, or lies above or below one. */
export function overlaps(path: string, others: readonly string[]): boolean {
  return others.some((other) => isAtOrBelow({ path }, other) || isAtOrBelow({ path: other }, path));
}

/**
 * The same trials with further arguments of `--set`, which are read as the command line reads them.
 *
 * @param load - Loads the scenario. By default, the trials keep their cluster's defaults.
 * @throws UserError if they make the scenario invalid
 */
export async function withSetArguments(
  subject: BatchScenario,
  set: readonly string[],
  load = loadScenario,
): Promise<BatchScenario> {
  const { root, reference, loaded } = subject;
  return { ...subject, loaded: await load(root, reference, [...loaded.overrides, ...set.map(parseOverride)]) };
}
