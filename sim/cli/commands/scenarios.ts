import { styleText } from 'node:util';
import { Command } from 'commander';
import { countWithNoun } from '../../../reports/answer/format.ts';
import { answerComparison } from '../../../reports/compare/answer.ts';
import { refusedChangeOf } from '../../../reports/compare/statistics/failures.ts';
import { wrapText } from '../../../reports/export/terminal.ts';
import { seedsUpTo } from '../../experiment/runner/batch-plan.ts';
import { scenarioNames } from '../../experiment/scenario/file/find.ts';
import { MAX_SCENARIO_SEEDS } from '../../experiment/scenario/file/limits.ts';
import { ignoreNoScenarioExport } from '../../experiment/scenario/file/read.ts';
import { type ComparisonPlan, planComparison } from '../../studies/compare/plan.ts';
import { requireKnown } from '../../studies/known-names.ts';
import {
  jobsOption,
  parseNames,
  type RunOptions,
  verboseOption,
  wholeNumberParser,
  withCacheOptions,
  withSeedOption,
} from '../options.ts';
import { comparisonText } from '../output/comparison.ts';
import { runComparison } from '../run-comparison.ts';

interface CatalogueOptions extends Pick<RunOptions, 'jobs' | 'cache' | 'out' | 'quiet' | 'verbose'> {
  readonly only?: readonly string[];
  readonly seeds: number | readonly number[];
}

export function scenariosCommand(): Command {
  return withSeedOption(withCacheOptions(new Command('scenarios')))
    .description(
      'run every scenario of the catalogue on a few seeds: question, answer, whether it came out as expected',
    )
    .option('--only <names>', 'only these scenarios, comma-separated', parseNames)
    .option('--seeds <n>', 'number of seeds per scenario', wholeNumberParser(1, MAX_SCENARIO_SEEDS), 2)
    .addOption(jobsOption())
    .option('--out <dir>', 'folder for records and reports', 'reports/out/scenarios')
    .addOption(verboseOption())
    .option('--quiet', 'print nothing but the answers and errors')
    .action((options: CatalogueOptions) => runCatalogue(process.cwd(), options));
}

async function runCatalogue(root: string, { only, seeds, ...options }: CatalogueOptions): Promise<void> {
  const known = await scenarioNames(root);
  requireKnown('--only', only, known);
  const wanted = { ...options, set: [], seeds: typeof seeds === 'number' ? seedsUpTo(seeds) : seeds };
  // Validate all scenarios before the first one runs.
  const plans: ComparisonPlan[] = [];
  for (const name of only ?? known) {
    const planned = await planComparison(root, name, wanted).catch(ignoreNoScenarioExport);
    if (planned !== undefined) plans.push(planned);
  }
  const unexpected: string[] = [];
  let played = 0;
  for (const planned of plans) {
    const result = await runComparison(root, planned, wanted);
    const { scorecard, failures, records } = answerComparison(result);
    played++;
    if (failures.some(({ kind }) => kind !== 'missed') || records.some(refusedChangeOf))
      unexpected.push(scorecard.scenario);
    const { name, question } = planned.loaded.scenario;
    const answer = comparisonText(root, result, { ...options, hasWarned: true, withTable: options.verbose === true });
    process.stdout.write(`${styleText('cyan', wrapText(`${name}: ${question}`))}\n${answer}\n`);
    if (!result.complete) break;
  }
  const outcome = unexpected.length === 0 ? 'nothing unexpected' : `not as expected: ${unexpected.join(', ')}`;
  process.stdout.write(`${styleText('bold', wrapText(`${countWithNoun(played, 'scenario')}, ${outcome}`))}\n`);
}
