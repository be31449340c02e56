import { balancers } from '../../algorithms/balancers/registry.ts';
import { placements } from '../../algorithms/placements/registry.ts';
import { rebalancers } from '../../algorithms/rebalancers/registry.ts';
import { propertiesOf } from '../../base/collections.ts';
import { isUserError } from '../../base/errors.ts';
import { quoteForShell } from '../../base/shell.ts';
import { layOutClusterNodes } from '../../experiment/cluster/components.ts';
import { metadataSettings } from '../../experiment/cluster/settings.ts';
import { containsFunction } from '../../experiment/custom/modules/import-module.ts';
import { importedUsedBytes } from '../../experiment/real-size.ts';
import { isAtOrBelow } from '../../experiment/scenario/file/override.ts';
import { valueAt } from '../../experiment/scenario/file/set-path.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import type { LoadedScenario, ResolvedVariant } from '../../experiment/scenario/loaded-scenario.ts';
import { families } from '../../experiment/schema/scenario-schema.ts';
import { commandLine } from '../../installation.ts';
import { loadProfile } from '../../traffic/profile/profile-file.ts';
import { loadsByPath } from '../../traffic/schema.ts';
import type { FaultTarget, MenuChoice, PlaygroundConfig, TimingSettings } from './model/config.ts';
import { targetsAround } from './model/fault-actions.ts';
import {
  toYaml,
  trialInputKey,
  variantResolver,
  type WrittenScenario,
  type WrittenVariant,
  withValue,
} from './model/written.ts';
import { PluginFiles } from './plugin-files.ts';
import { sortByPurpose } from './purposes.ts';
import { findUnsupportedReason, type UnsupportedReason } from './unsupported.ts';

const SHIPPED = { balancer: balancers, placement: placements, rebalancer: rebalancers };

export interface PlaygroundRequest {
  readonly root: string;
  /** The report's folder. */
  readonly folder: string;
  readonly loaded: LoadedScenario;
  /** The variants to offer. The page opens with the first two that a browser can run. */
  readonly variants: readonly string[];
  readonly seed: number;
  readonly figure?: string | null;
}

export interface PlaygroundPlan {
  readonly config: PlaygroundConfig;
  readonly files: PluginFiles;
  readonly leftOut: readonly { readonly variant: string; readonly unsupported: UnsupportedReason }[];
}

/** Gathers the data that a playground page needs to run these variants. */
export async function planPlayground(question: PlaygroundRequest): Promise<PlaygroundPlan | UnsupportedReason> {
  const { root, folder, loaded, variants, seed, figure } = question;
  const compared = variants.map((name) => resolveVariant(loaded, name));
  const [pilot] = compared.flatMap((variant) => variant.pilot ?? []);
  const needed = pilot === undefined ? compared : [pilot, ...compared];
  const [unsupported] = needed.flatMap((variant) => findUnsupportedReason(variant) ?? []);
  if (unsupported !== undefined) return unsupported;

  const files = new PluginFiles(root, folder);
  const written = toWrittenScenario(loaded, needed, files);
  const external = [...files.plugins.values()].find(({ origin }) => origin.program !== undefined);
  if (external !== undefined) return { kind: 'program', name: external.origin.name };
  if (containsFunction(written)) return { kind: 'not-yaml' };
  const yaml = toYaml(written);
  const readBack = variantResolver(yaml, files.plugins);
  const leftOut = compared.flatMap((variant): PlaygroundPlan['leftOut'] => {
    if (variant.defect ?? variant.pilot?.defect) return [{ variant: variant.name, unsupported: { kind: 'defect' } }];
    return survivesYamlRoundTrip(variant, readBack)
      ? []
      : [{ variant: variant.name, unsupported: { kind: 'not-yaml' } }];
  });
  const offered = variants.filter((name) => !leftOut.some(({ variant }) => variant === name));
  const [first] = offered;
  if (first === undefined) return leftOut[0]?.unsupported ?? { kind: 'no-trial' };
  const others = shippedAlgorithmChoices(first).filter(({ name }) => !(name in written.variants));
  const config: PlaygroundConfig = {
    name: written.name,
    yaml,
    profiles: await profilesOf(needed, root),
    parts: files.pluginInfos,
    choices: [...offered.map((name) => ({ name, shellWord: quoteForShell(name), variant: name })), ...others],
    targets: targetsOf(compared),
    pilot: pilot?.name,
    hasImportedBytes: needed.some(({ scenario }) => importedUsedBytes(scenario.cluster) > 0),
    initialEdits: { sides: offered.slice(0, 2), seed, loadFactor: 1, faults: [] },
    timing: timingOf(compared.filter(({ name }) => offered.includes(name))),
    figure: figure ?? '',
    runCommand: commandLine('run'),
  };
  return { config, files, leftOut };
}

/** The scenario as plain data, with only the given variants. Each value of a sweep becomes an ordinary variant. */
function toWrittenScenario(
  loaded: LoadedScenario,
  variants: readonly ResolvedVariant[],
  files: PluginFiles,
): WrittenScenario {
  const { variants: own, sweep, predictions, ...rest } = propertiesOf(loaded.raw);
  const top = propertiesOf(files.replacePluginsWithPaths(rest));
  const variantOf = ({ name, scenario }: ResolvedVariant) => {
    const axis = loaded.sweep?.axis;
    const line = axis?.lines.find((each) => each.variants.includes(name));
    const base = line?.name ?? name;
    const variant = propertiesOf(files.replacePluginsWithPaths(propertiesOf(own)[base], ['variants', base]));
    if (axis === undefined || line === undefined) return variant;
    // Sweeping an algorithm's option needs the algorithm written as `{ name, options }`, so the whole choice is set.
    const algorithm = families.map((family) => `cluster.${family}`).find((path) => isAtOrBelow(axis, path));
    if (algorithm !== undefined)
      return withValue(variant, algorithm, files.replacePluginsWithPaths(valueAt(scenario, algorithm)));
    const values = propertiesOf(propertiesOf(sweep)[axis.path]);
    return withValue(variant, axis.path, values[line.variants.indexOf(name)]);
  };
  // The variants that are left out may have decided these defaults.
  const withChosen = (variant: ResolvedVariant) =>
    Object.entries(variant.unwritten?.chosen ?? {}).reduce<WrittenVariant>(
      (written, [path, value]) => withValue(written, path, value),
      variantOf(variant),
    );
  const entries = variants.map((variant) => [variant.name, withChosen(variant)]);
  return { ...top, name: loaded.scenario.name, variants: Object.fromEntries(entries), baseline: variants[0]?.name };
}

/** Whether reading the YAML back gives the same variant that the comparison ran. Other variants are not offered. */
function survivesYamlRoundTrip(variant: ResolvedVariant, readBack: (name: string) => ResolvedVariant): boolean {
  try {
    return trialInputKey(readBack(variant.name)) === trialInputKey(variant);
  } catch (error) {
    if (isUserError(error)) return false;
    throw error;
  }
}

function targetsOf(variants: readonly ResolvedVariant[]): FaultTarget[] {
  const targets = variants.flatMap(({ scenario: { cluster } }) => {
    const nodes = layOutClusterNodes(cluster).map((node) => ({ ...cluster.data.overrides[node.id], ...node }));
    return [...new Map(nodes.flatMap((node) => targetsAround(node, nodes).map((each) => [each.id, each]))).values()];
  });
  return [...Map.groupBy(targets, ({ id }) => id).values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    return others.every(({ drained }) => String(drained) === String(first.drained)) ? first : { ...first, drained: [] };
  });
}

function timingOf(variants: readonly ResolvedVariant[]): TimingSettings {
  const settings = variants.map(({ scenario }) => metadataSettings(scenario.cluster));
  return {
    durationMs: variants[0]?.scenario.duration ?? 0,
    warmupMs: variants[0]?.scenario.warmup ?? 0,
    downAfterMs: Math.max(...settings.map((each) => each?.downAfterMs ?? 0)),
    replaceAfterMs: settings[0]?.replaceAfterMs ?? 0,
  };
}

function shippedAlgorithmChoices(variant: string): MenuChoice[] {
  return families.flatMap((family) =>
    sortByPurpose(family, [...SHIPPED[family].keys()]).map(({ name, purpose }) => {
      const shellWord = `${family}=${name}`;
      return { name: shellWord, shellWord, variant, algorithm: { family, name, purpose } };
    }),
  );
}

async function profilesOf(variants: readonly ResolvedVariant[], root: string): Promise<PlaygroundConfig['profiles']> {
  const loads = variants.flatMap(({ scenario }) => loadsByPath(scenario.traffic));
  const names = new Set(loads.flatMap(([, load]) => ('profile' in load ? load.profile : [])));
  return Object.fromEntries(await Promise.all([...names].map(async (name) => [name, await loadProfile(name, root)])));
}
