import { batchInputsDigest } from '../../experiment/runner/inputs-digest.ts';
import type { MergedComparison } from '../../experiment/runner/merge-shards.ts';
import { loadScenario } from '../../experiment/scenario/load.ts';
import type { ReplayContext } from './study.ts';

/**
 * Loads the scenario that the merged shards ran. Returns undefined unless the local scenario file, traces and code are
 * identical to the shards', since a replay would otherwise explain a different run.
 */
export async function loadScenarioOfShards(
  root: string,
  { source, inputs, comparison: { variants, seeds } }: MergedComparison,
): Promise<ReplayContext | undefined> {
  if (source === undefined) return undefined;
  try {
    const { reference } = source;
    const overrides = source.overrides.map(({ path, value, origin }) => ({ path, value, origin }));
    const plan = { root, reference, loaded: await loadScenario(root, reference, overrides) };
    return (await batchInputsDigest({ ...plan, variants, seeds })) === inputs ? plan : undefined;
  } catch {
    return undefined;
  }
}
