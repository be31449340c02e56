import { parseCode } from '../../algorithms/codes/code.ts';
import { ALGORITHM_LIST_KEYS } from '../../experiment/scenario/file/algorithm-list.ts';
import { needsFullReplicas } from '../../experiment/scenario/file/erasure-code-issues.ts';
import { findScenarioFile, isBuiltInScenario } from '../../experiment/scenario/file/find.ts';
import { isAtOrBelow, type Override, overrides } from '../../experiment/scenario/file/override.ts';
import { valueAt } from '../../experiment/scenario/file/set-path.ts';
import { loadScenario, resolveVariant } from '../../experiment/scenario/load.ts';
import { type LoadedScenario, selectableVariantNames } from '../../experiment/scenario/loaded-scenario.ts';
import type { Warning } from '../../experiment/warning.ts';
import { warning } from '../../experiment/warning.ts';
import { type ComparisonOptions, namedVariants } from './options.ts';

interface ScenarioAdaptation {
  readonly sets: readonly Override[];
  readonly warnings: readonly Warning[];
}

const UNCHANGED: ScenarioAdaptation = { sets: [], warnings: [] };

/**
 * Adapts a shipped scenario, written for replication, to the erasure codes of `--code`. The user's own settings are
 * kept.
 */
export async function adaptScenarioToCodes(
  root: string,
  reference: string,
  options: ComparisonOptions,
): Promise<ScenarioAdaptation> {
  const dataShards = Math.max(1, ...(options.code ?? []).map((name) => parseCode(name)?.dataShards ?? 1));
  if (dataShards === 1 || !isBuiltInScenario(await findScenarioFile(root, reference))) return UNCHANGED;
  const loaded = await loadScenario(root, reference, []);
  const { cluster, variants } = loaded.scenario;
  if ([cluster, ...Object.values(variants)].some(({ code }) => code !== undefined)) return UNCHANGED;
  const fits = [lowerRateForCode(loaded, options, dataShards), dropVariantsNeedingCopies(loaded, options)];
  return { sets: fits.flatMap(({ sets }) => sets), warnings: fits.flatMap(({ warnings }) => warnings) };
}

function lowerRateForCode(
  { scenario: { traffic, variants } }: LoadedScenario,
  options: ComparisonOptions,
  dataShards: number,
): ScenarioAdaptation {
  const paths = [
    ...options.set.map(({ path }) => path),
    options.sweep?.path ?? '',
    ...Object.values(variants).flatMap(({ set }) => Object.keys(set)),
  ];
  const isChosen =
    (options.rate ?? options.timeScale ?? options.trace) !== undefined ||
    // The user's objective is judged at the rate that the scenario states.
    (options.slo?.length ?? 0) > 0 ||
    paths.some(
      (path) => ['traffic', 'traffic.rate', 'traffic.timeScale'].includes(path) || isAtOrBelow({ path }, 'slo'),
    );
  if (isChosen || 'loads' in traffic || traffic.rate === undefined) return UNCHANGED;
  const rate = Math.ceil(traffic.rate / dataShards);
  const lowered = warning('traffic.rate', 'rate-lowered-for-code', { from: traffic.rate, to: rate, dataShards });
  return { sets: overrides('--code', { 'traffic.rate': rate }), warnings: [lowered] };
}

function dropVariantsNeedingCopies(loaded: LoadedScenario, options: ComparisonOptions): ScenarioAdaptation {
  const { variants, baseline, predictions = [] } = loaded.scenario;
  const areReplaced = options.code?.length !== 1 || ALGORITHM_LIST_KEYS.some((list) => options[list] !== undefined);
  if (areReplaced || options.set.some((set) => isAtOrBelow(set, 'variants', 'cluster.rebalancer'))) return UNCHANGED;
  const named = [baseline, ...(namedVariants(options, selectableVariantNames(loaded)) ?? [])];
  const unfit = Object.keys(variants).filter(
    (name) => !named.includes(name) && needsFullReplicas(resolveVariant(loaded, name).scenario.cluster.rebalancer),
  );
  const kept = Object.keys(variants).filter((name) => !unfit.includes(name));
  if (unfit.length === 0 || kept.length === 0) return UNCHANGED;
  const written = Object.fromEntries(kept.map((name) => [name, valueAt(loaded.raw, `variants.${name}`)]));
  const testable = predictions.filter(({ best, worst }) => (best ?? worst)?.every((name) => kept.includes(name)));
  return {
    sets: overrides('--code', { variants: written, predictions: testable }),
    warnings: [warning('variants', 'variants-need-copies', { variants: unfit })],
  };
}
