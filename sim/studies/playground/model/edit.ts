import { parse } from 'yaml';
import { nameKindOfFault, nameKindOfPhase } from '../../../../reports/answer/messages/script.ts';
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
  /** The scenario's faults and changes of traffic that would begin after the edited end: `the slow disk at 8 s`. */
  readonly unreached: readonly string[];
}

export function editedScenarioOf(config: PlaygroundConfig, edits: Edits): EditedScenario {
  const choices = edits.sides.flatMap((side) => config.choices.find(({ name }) => name === side) ?? []);
  const { scenario, unreached } = applyEdits(config, choices, edits);
  const file = `${scenario.name}.yaml`;
  const command = `${config.runCommand} ${file} --variants ${choices.map(({ shellWord }) => shellWord).join()} --seed ${edits.seed}`;
  const head = `Save as ${file} in the folder where you ran evenkeel, and run:\n${command}`.replace(/^/gm, '# ');
  return { file, command, yaml: `${head}\n${toYaml(scenario)}`, unreached };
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
  if (loadFactor !== 1)
    scenario = changeField(scenario, 'traffic', (traffic) => scaledTraffic(traffic, loadFactor, config));
  const unreached = durationMs === undefined ? [] : describeUnreached(scenario, durationMs);
  if (durationMs !== undefined) scenario = withDuration(scenario, durationMs);
  if (faults.length > 0) scenario = changeField(scenario, 'faults', (own = []) => [own, faults].flat());
  if (replaceAfterMs !== undefined) scenario = setInEachVariant(scenario, REPLACE_AFTER, replaceAfterMs);
  const movesData = faults.some((fault) => fault.kind === 'drain' || isMachineLoss(fault));
  if (config.hasImportedBytes && movesData) scenario = setInEachVariant(scenario, 'cluster.stored', 'none');
  return { scenario, unreached };
}

const REPLACE_AFTER = 'cluster.settings.metadata.replaceAfterMs';

function startMsOf(event: unknown): number {
  const { at = 0 } = propertiesOf(event);
  return typeof at === 'string' ? (parseDuration(at) ?? 0) : Number(at);
}

/** A scenario refuses a fault after its end, also one that every variant replaces. */
function withDuration(scenario: WrittenScenario, durationMs: number): WrittenScenario {
  const inTime = (faults: unknown = []) => [faults].flat().filter((fault) => startMsOf(fault) < durationMs);
  const resized = changeField(scenario, 'duration', () => durationMs);
  return { ...changeField(resized, 'faults', inTime), duration: durationMs, faults: inTime(scenario['faults']) };
}

function describeUnreached(scenario: WrittenScenario, durationMs: number): string[] {
  const named = (entries: unknown, nameKind: (kind: string) => string) =>
    [entries ?? []].flat().map((each) => ({ name: nameKind(String(valueAt(each, 'kind'))), atMs: startMsOf(each) }));
  const events = Object.keys(scenario.variants).flatMap((variant) => {
    const traffic = valueIn(scenario, variant, 'traffic');
    const loads = Object.entries(propertiesOf(valueAt(traffic, 'loads')));
    return [
      ...named(valueIn(scenario, variant, 'faults'), nameKindOfFault),
      ...[traffic, ...loads.map(([, load]) => load)].flatMap((load) => named(valueAt(load, 'phases'), nameKindOfPhase)),
      ...loads.map(([name, load]) => ({ name: `load ${name}`, atMs: startMsOf(load) })),
    ];
  });
  const late = events.filter(({ atMs }) => atMs >= durationMs).sort((a, b) => a.atMs - b.atMs);
  return [...new Set(late.map(({ name, atMs }) => `the ${name} at ${formatMs(atMs)}`))];
}

function setInEachVariant(scenario: WrittenScenario, path: string, value: unknown): WrittenScenario {
  return { ...scenario, variants: mapValues(scenario.variants, (variant) => withValue(variant, path, value)) };
}

/** Changes a scenario field for all variants: at the top level, or in each variant if any variant overrides it. */
function changeField(scenario: WrittenScenario, field: string, change: (value: unknown) => unknown): WrittenScenario {
  const settings = Object.values(scenario.variants).flatMap(settingsOf);
  if (!settings.some((setting) => isAtOrBelow(setting, field)))
    return { ...scenario, [field]: change(scenario[field]) };
  const variants = mapValues(scenario.variants, (variant, name) =>
    withValue(variant, field, change(valueIn(scenario, name, field))),
  );
  return { ...scenario, variants };
}

/** A scenario field as one variant has it. */
function valueIn(scenario: WrittenScenario, variant: string, field: string): unknown {
  const settings = settingsOf(scenario.variants[variant] ?? {});
  return valueAt(parseScenarioQuantities(variant, applySettings(scenario, settings)), field);
}

function settingsOf({ set = {} }: WrittenVariant) {
  return Object.entries(set).map(([path, value]) => ({ path, value }));
}
