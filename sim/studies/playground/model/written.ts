import { parse, stringify } from 'yaml';
import { mapValues } from '../../../base/collections.ts';
import { parseDuration } from '../../../base/units.ts';
import { asOverrides, chooseRunningCluster } from '../../../experiment/scenario/defaults/running-cluster.ts';
import { isAtOrBelow } from '../../../experiment/scenario/file/override.ts';
import { plainTimeIssues } from '../../../experiment/scenario/file/plain-times.ts';
import type { ResolvedVariant } from '../../../experiment/scenario/loaded-scenario.ts';
import { parseScenario, parseVariant, resolveAndAttachPilotVariant } from '../../../experiment/scenario/variant.ts';
import type { ScenarioInput } from '../../../experiment/schema/scenario-schema.ts';
import { isObject } from '../../../input/fields.ts';

/** Scenarios as plain data, in which file paths stand for plugins. */

export type WrittenVariant = ScenarioInput['variants'][string];
export type WrittenScenario = Readonly<Record<string, unknown>> & Pick<ScenarioInput, 'name' | 'variants'>;

/** The loaded plugins, by file path. */
export type PluginsByPath = ReadonlyMap<string, object>;

export function toYaml(scenario: WrittenScenario): string {
  // A file may have plain times only beside a plain duration.
  const durationMs = plainTimeIssues(scenario).length > 0 ? parseDuration(String(scenario['duration'])) : undefined;
  const written = durationMs === undefined ? scenario : { ...scenario, duration: durationMs };
  return stringify(written, { aliasDuplicateObjects: false, lineWidth: 100 });
}

/** Parses a scenario's YAML, and returns a function that resolves its variants as the loader does. @throws UserError */
export function variantResolver(yaml: string, plugins: PluginsByPath): (name: string) => ResolvedVariant {
  const replacePathsWithCustomCode = (value: unknown): unknown => {
    if (typeof value === 'string') return plugins.get(value) ?? value;
    if (Array.isArray(value)) return value.map(replacePathsWithCustomCode);
    return isObject(value) ? mapValues(value, replacePathsWithCustomCode) : value;
  };
  const file = 'scenario';
  const raw = replacePathsWithCustomCode(parse(yaml));
  const asked = { file, raw, scenario: parseScenario(file, raw, []), overrides: [] };
  const variants = Object.keys(asked.scenario.variants).map((name) => parseVariant(asked, name));
  const loaded = { ...asked, overrides: asOverrides(chooseRunningCluster(variants), variants) };
  const known = new Map<string, ResolvedVariant>();
  const variantOf = (name: string) => {
    // The digest can stay empty, because only records that are written to disk need one.
    const variant = known.get(name) ?? { ...parseVariant(loaded, name), digest: '' };
    known.set(name, variant);
    return variant;
  };
  return (name) => resolveAndAttachPilotVariant(loaded, name, variantOf);
}

/** A cache key that is equal for two variants only if their trials would run identically. */
export function trialInputKey({ scenario, defect, pilot }: ResolvedVariant): string {
  const { name, predictions, ...played } = scenario;
  return JSON.stringify([played, defect?.id, pilot && trialInputKey(pilot)]);
}

/** Returns the variant with `value` set at `path`, replacing whatever the variant set at or below that path. */
export function withValue(variant: WrittenVariant, path: string, value: unknown): WrittenVariant {
  const others = Object.entries(variant.set ?? {}).filter(([each]) => !isAtOrBelow({ path: each }, path));
  return { ...variant, set: Object.fromEntries([...others, [path, value]]) };
}
