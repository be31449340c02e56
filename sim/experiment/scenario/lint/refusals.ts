import { type FieldIssue, formatIssue } from '../../../base/errors.ts';
import { isFuzzTrial } from '../../schema/scenario-schema.ts';
import { errorAtWrittenPlaces, resolveVariant } from '../load.ts';
import type { LoadedScenario, ResolvedVariant } from '../loaded-scenario.ts';
import { unknownCostIssues } from './cost-rules.ts';
import { hiddenDataNodeSettingIssues } from './data-node-rules.ts';
import { senselessLimitIssues } from './objective-rules.ts';
import { overruledSettingIssues } from './replaced-settings.ts';
import { addedRunningNodeIssues, faultWithinWarmupIssues, subSecondDurationIssues } from './script-rules.ts';

/**
 * Refuses input that can be played, but that the user cannot mean. Only what the user asks for is checked: a study may
 * derive such a scenario on purpose, as when it enlarges the cluster or lengthens the warm-up.
 *
 * @param names - The variants that are to run.
 * @throws FieldError with all such issues
 */
export async function checkIntendedInput(
  root: string,
  reference: string,
  loaded: LoadedScenario,
  names: readonly string[],
): Promise<void> {
  if (isFuzzTrial(loaded.scenario)) return;
  const variants = names.map((name) => resolveVariant(loaded, name));
  const issues = unintendedInputIssues(loaded, variants);
  if (issues.length > 0) throw await errorAtWrittenPlaces(root, reference, loaded, issues);
}

/** An issue names its variant unless all variants have it. */
function unintendedInputIssues(loaded: LoadedScenario, variants: readonly ResolvedVariant[]): FieldIssue[] {
  const found = variants.flatMap((variant) =>
    [
      ...subSecondDurationIssues(loaded, variant),
      ...faultWithinWarmupIssues(loaded, variant),
      ...unknownCostIssues(variant.scenario.cluster),
      ...senselessLimitIssues(variant.scenario.slo, 'slo'),
      ...overruledSettingIssues(loaded, variant),
      ...hiddenDataNodeSettingIssues(loaded, variant),
    ].map((issue) => ({ issue, variant: variant.name })),
  );
  const ofVariants = [...Map.groupBy(found, ({ issue }) => formatIssue(issue)).values()].flatMap((same) =>
    same.map(({ issue, variant }) => (same.length < variants.length ? { ...issue, variant } : issue)),
  );
  const budgets = Object.entries(loaded.scenario.gate).flatMap(([figure, policy]) =>
    policy.kind === 'budget' ? [[figure, policy] as const] : [],
  );
  return [
    ...ofVariants,
    ...addedRunningNodeIssues(variants),
    ...senselessLimitIssues(Object.fromEntries(budgets), 'gate'),
  ];
}
