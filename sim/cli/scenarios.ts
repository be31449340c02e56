import Table from 'cli-table3';
import { Command } from 'commander';
import pc from 'picocolors';
import { scorecard } from '../../reports/compare/scorecard.ts';
import { failures, verdict } from '../../reports/compare/verdict.ts';
import { placeOf, scenarioNames } from '../experiment/scenario-file/find.ts';
import { unlessOtherModule } from '../experiment/scenario-file/read.ts';
import { firstSeeds } from '../experiment/sweep/sweep-plan.ts';
import { UserError } from '../experiment/user-error.ts';
import { didYouMean } from '../names.ts';
import { parseCount, parseNames, withCacheOptions } from './options.ts';
import { type PlannedSession, planSession, runSession, type SessionResult } from './session.ts';

interface CatalogueOptions {
  readonly only?: readonly string[];
  readonly seeds: number;
  readonly jobs?: number;
  readonly cache: string | false;
  readonly out: string;
  readonly quiet?: true;
}

/** `evenkeel scenarios`: all of the catalogue on a few seeds, and one short table of what came out. */
export function scenariosCommand(): Command {
  return withCacheOptions(new Command('scenarios'))
    .description(
      'run every scenario of the catalogue on a few seeds: question, verdict, whether it came out as expected',
    )
    .option('--only <names>', 'only these scenarios, comma-separated', parseNames)
    .option('--seeds <n>', 'number of seeds per scenario', parseCount, 2)
    .option('--jobs <n>', 'maximum number of worker threads; one per core by default', parseCount)
    .option('--out <dir>', 'folder for records and reports', 'reports/out/scenarios')
    .option('--quiet', 'print nothing but the table and errors')
    .action((options: CatalogueOptions) => runCatalogue(process.cwd(), options));
}

async function runCatalogue(root: string, { only, seeds: count, ...options }: CatalogueOptions): Promise<void> {
  const known = await scenarioNames(root);
  const unknown = only?.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new UserError(`--only: found '${unknown}'; accepted: ${known.join(', ')}${didYouMean(unknown, known)}`);
  const wanted = { ...options, set: [], seeds: firstSeeds(count) };
  // All of them are checked before the first one runs.
  const sessions: PlannedSession[] = [];
  for (const name of only ?? known) {
    const session = await planSession(root, name, wanted).catch(unlessOtherModule);
    if (session !== undefined) sessions.push(session);
  }
  const table = new Table({
    head: ['scenario', 'verdict', 'as expected', 'took', 'report'],
    colWidths: [34, 62, 34, 8, null],
    wordWrap: true,
    style: { head: [], border: [] },
  });
  for (const session of sessions) {
    const startedMs = Date.now();
    const result = await runSession(root, session, wanted);
    table.push(rowOf(root, session, result, (Date.now() - startedMs) / 1_000));
    if (!result.complete) break;
  }
  process.stdout.write(`${table.toString()}\n`);
}

function rowOf(root: string, { loaded }: PlannedSession, result: SessionResult, seconds: number): string[] {
  const { name, question } = loaded.scenario;
  const card = scorecard(result.comparison, result.records);
  const wrong = failures(card);
  const asExpected = card.expectations.variants > 0 ? pc.green('yes') : 'nothing expected, nothing violated';
  return [
    `${pc.bold(name)}\n${question}`,
    verdict(card)[0] ?? '',
    wrong.length === 0 ? asExpected : wrong.join('\n'),
    `${seconds.toFixed(0)} s`,
    placeOf(root, result.report),
  ];
}
