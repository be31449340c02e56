import { basename, resolve } from 'node:path';
import { scopeOf } from '../../../reports/answer/notices.ts';
import { answerComparison } from '../../../reports/compare/answer.ts';
import { chooseComparedVariant } from '../../../reports/page/pair.ts';
import { PLAYGROUND_FILE } from '../../../reports/page/playground-link.ts';
import { writeGeneratedFile } from '../../base/files.ts';
import type { ReportPageFile } from '../../experiment/runner/staged-folder.ts';
import type { ComparisonOptions } from '../compare/options.ts';
import type { ComparisonPlan } from '../compare/plan.ts';
import { type ComparisonTrials, runnerOptionsOf } from '../compare/run.ts';
import { findReportIndex } from '../report-index.ts';
import { bundleCustomCode, sharedBundle } from './bundle.ts';
import { playgroundPage } from './page.ts';
import { planPlayground } from './plan.ts';
import type { UnsupportedReason } from './unsupported.ts';

/** Returns the files of a comparison's playground, or the reason why there is none. */
export async function buildPlayground(
  root: string,
  planned: Pick<ComparisonPlan, 'loaded' | 'variants'>,
  trials: ComparisonTrials,
  options: Pick<ComparisonOptions, 'cache' | 'out'>,
): Promise<ReportPageFile[] | UnsupportedReason> {
  const { loaded } = planned;
  const { folder, comparison, records } = trials;
  if (comparison.backends !== undefined) return { kind: 'log' };
  const [seed] = comparison.seeds;
  if (records.length === 0 || seed === undefined) return { kind: 'no-trial' };
  const { scorecard, decision } = answerComparison(trials);
  const variants = [
    ...new Set([
      scorecard.baseline,
      chooseComparedVariant(scorecard, decision, [], comparison.own) ?? scorecard.baseline,
      ...scorecard.variants,
      // The scorecard leaves out a variant whose trials all failed.
      ...planned.variants,
    ]),
  ];
  const plan = await planPlayground({ root, folder, loaded, variants, seed, figure: decision.figure });
  const long = records.find(({ longRun }) => longRun?.asOrdinaryRun);
  const set = long?.longRun?.asOrdinaryRun;
  if ('kind' in plan)
    return plan.kind === 'long-run' && long && set
      ? { ...plan, ...scopeOf(set, long, records, comparison.sweep) }
      : plan;
  const { extracts } = plan.files;
  const kind = 'part of a playground' as const;
  // The extracts import by relative paths, so the bundler must find them where they will be published.
  for (const [file, text] of extracts) await writeGeneratedFile(file, kind, text);
  const plugins = plan.config.parts.map(({ file }) => resolve(root, file));
  const custom = await bundleCustomCode(plugins, root);
  if ('kind' in custom) return custom;
  const bundle = await sharedBundle(runnerOptionsOf(root, options).cache);
  const index = (await findReportIndex(root, options.out)).linkFrom(folder);
  const text = await playgroundPage(loaded.scenario, comparison.failures, plan, bundle, custom, index);
  return [
    ...Array.from(extracts, ([file, text]) => ({ name: basename(file), kind, text })),
    { name: PLAYGROUND_FILE, kind: 'page', text },
  ];
}
