import { parse } from 'yaml';
import { nameKindOfFault } from '../../../../reports/answer/messages/script.ts';
import { mapValues, propertiesOf } from '../../../base/collections.ts';
import { formatMs, parseDuration } from '../../../base/units.ts';
import { isAtOrBelow } from '../../../experiment/scenario/file/override.ts';
import { parseScenarioQuantities } from '../../../experiment/scenario/file/quantities.ts';
import { valueAt } from '../../../experiment/scenario/file/set-path.ts';
import { applySettings } from '../../../experiment/scenario/variant.ts';
import type { Edits, MenuChoice, PlaygroundConfig } from './config.ts';
import { isMachineLoss } from './repair.ts';
import { scaledTraffic } from './scaled-traffic.ts';
import { toYaml, type WrittenScenario, type WrittenVariant, withValue } from './written.ts';

/**
 * The edited scenario as a YAML file. The page runs this same text, so the command reproduces the page's run exactly.
 */
export interface EditedScenario {
  readonly file: string;
  readonly yaml: string;
  readonly command: string;
  /** The scenario's own faults that would begin after the edited end: `the slow disk at 8 s`. */
  readonly droppedFaults: readonly string[];
}

export function editedScenarioOf(config: PlaygroundConfig, edits: Edits): EditedScenario {
  const choices = edits.sides.flatMap((side) => config.choices.find(({ name }) => name === side) ?? []);
  const { scenario, droppedFaults } = applyEdits(config, choices, edits);
  const file = `${scenario.name}.yaml`;
  const command = `${config.runCommand} ${file} --variants ${choices.map(({ shellWord }) => shellWord).join()} --seed ${edits.seed}`;
  const head = `Save as ${file} in the folder where you ran evenkeel, and run:\n${command}`.replace(/^/gm, '# ');
  return { file, command, yaml: `${head}\n${toYaml(scenario)}`, droppedFaults };
}

function applyEdits(config: PlaygroundConfig, choices: readonly MenuChoice[], edits: Edits) {
  const { seed, loadFactor, durationMs, replaceAfterMs, faults } = edits;
  const isAsWritten = loadFactor === 1 && faults.length === 0 && (durationMs ?? replaceAfterMs) === undefined;
  const original: WrittenScenario = parse(config.yaml);
  const variantOf = ({ variant, algorithm }: Pick<MenuChoice, 'variant' | 'algorithm'>): WrittenVariant => {
    // A variant's expectations hold only for the unedited scenario, so any edit drops them.
    const { expect, ...own } = original.variants[variant] ?? {};
    if (algorithm === undefined) return isAsWritten ? { ...own, expect } : own;
    return withValue({ ...own, [algorithm.family]: undefined }, `cluster.${algorithm.family}`, algorithm.name);
  };
  const kept = config.pilot === undefined ? choices : [{ name: config.pilot, variant: config.pilot }, ...choices];
  let scenario: WrittenScenario = {
    ...original,
    // The copy needs a new name, or running it would overwrite the original report and this page.
    name: `${config.name}-edited`,
    variants: Object.fromEntries(kept.map((choice) => [choice.name, variantOf(choice)])),
    baseline: kept[0]?.name,
    seeds: [seed],
  };
  const dropped = new Set<string>();
  if (loadFactor !== 1)
    scenario = changeField(scenario, 'traffic', (traffic) => scaledTraffic(traffic, loadFactor, config));
  if (durationMs !== undefined) {
    scenario = changeField(scenario, 'duration', () => durationMs);
    scenario = changeField(scenario, 'faults', (own = []) => {
      const late = [own].flat().filter((fault) => startMsOf(fault) >= durationMs);
      for (const fault of late) dropped.add(describeFault(fault));
      return [own].flat().filter((fault) => !late.includes(fault));
    });
  }
  if (faults.length > 0) scenario = changeField(scenario, 'faults', (own = []) => [own, faults].flat());
  if (replaceAfterMs !== undefined) scenario = setInEachVariant(scenario, REPLACE_AFTER, replaceAfterMs);
  const movesData = faults.some((fault) => fault.kind === 'drain' || isMachineLoss(fault));
  if (config.hasImportedBytes && movesData) scenario = setInEachVariant(scenario, 'cluster.stored', 'none');
  return { scenario, droppedFaults: [...dropped] };
}

const REPLACE_AFTER = 'cluster.settings.metadata.replaceAfterMs';

function startMsOf(fault: unknown): number {
  const { at = 0 } = propertiesOf(fault);
  return typeof at === 'string' ? (parseDuration(at) ?? 0) : Number(at);
}

function describeFault(fault: unknown): string {
  return `the ${nameKindOfFault(String(propertiesOf(fault)['kind']))} at ${formatMs(startMsOf(fault))}`;
}

function setInEachVariant(scenario: WrittenScenario, path: string, value: unknown): WrittenScenario {
  return { ...scenario, variants: mapValues(scenario.variants, (variant) => withValue(variant, path, value)) };
}

/** Changes a scenario field for all variants: at the top level, or in each variant if any variant overrides it. */
function changeField(scenario: WrittenScenario, field: string, change: (value: unknown) => unknown): WrittenScenario {
  const settingsOf = ({ set = {} }: WrittenVariant) => Object.entries(set).map(([path, value]) => ({ path, value }));
  const settings = Object.values(scenario.variants).flatMap(settingsOf);
  if (!settings.some((setting) => isAtOrBelow(setting, field)))
    return { ...scenario, [field]: change(scenario[field]) };
  const variants = mapValues(scenario.variants, (variant, name) => {
    const own = parseScenarioQuantities(name, applySettings(scenario, settingsOf(variant)));
    return withValue(variant, field, change(valueAt(own, field)));
  });
  return { ...scenario, variants };
}
