import { join } from 'node:path';
import { styleText } from 'node:util';
import { Command, Option } from 'commander';
import { ruledTable } from '../../../reports/export/terminal.ts';
import { type HuntLimits, hunt, TRIAL_LIMIT_MS } from '../../fuzz/mutation/hunt.ts';
import { HuntCache } from '../../fuzz/mutation/hunt-cache.ts';
import { MutantProcess } from '../../fuzz/mutation/mutant-process.ts';
import { formatResultTable, type MutantResult, writeTable } from '../../fuzz/mutation/report.ts';
import type { Mutant } from '../../mutants/mutant.ts';
import { MUTANTS } from '../../mutants/mutants.ts';
import { mutantProgram } from '../../mutants/mutate.ts';
import { requireKnown } from '../../studies/known-names.ts';
import { setExitCode } from '../failure.ts';
import { parseDurationArgument, parseNames, parseTrialCount, parseWholeNumber } from '../options.ts';

interface MutantOptions {
  readonly only?: readonly string[];
  readonly trials: number;
  readonly seed: number;
  readonly timeLimit: number;
  readonly shrinkRuns: number;
  readonly fresh?: true;
  readonly write?: true;
  readonly quiet?: true;
}

const README = 'sim/fuzz/README.md';
const LEDGER = 'reports/out/mutants.json';

export function mutantsCommand(): Command {
  return new Command('mutants')
    .description('prove the checks: search stores with one known defect each until a check finds it')
    .option('--only <ids>', 'only these mutants, comma-separated', parseNames)
    .option('--trials <n>', 'maximum trials per mutant', parseTrialCount, 200)
    .option('--seed <n>', 'seed of the first trial', parseWholeNumber, 1)
    .addOption(
      new Option('--time-limit <time>', 'time limit per mutant, such as 90s')
        .argParser(parseDurationArgument)
        .default(600_000, '10m'),
    )
    .option('--shrink-runs <n>', 'maximum trials for shrinking a finding; 0: no shrinking', parseWholeNumber, 0)
    .option('--fresh', 'forget what earlier runs have found')
    .addOption(new Option('--write', `put the results into ${README}; not with --only`).conflicts('only'))
    .action(async ({ only, trials, seed, timeLimit, shrinkRuns, fresh, write, quiet }: MutantOptions) => {
      const root = process.cwd();
      const limits = { firstSeed: seed, trials, timeLimitMs: timeLimit, shrinkRuns };
      const ids = MUTANTS.map(({ id }) => id);
      requireKnown('--only', only, ids);
      const chosen = MUTANTS.filter(({ id }) => only?.includes(id) ?? true);
      const rows = await huntAll(root, chosen, limits, { fresh, quiet });
      printTable(rows, trials);
      if (write) await writeTable(join(root, README), formatResultTable(rows, limits));
      setExitCode({ hasSurvivingMutant: rows.some(({ hunt: { violated } }) => violated.length === 0) });
    });
}

async function huntAll(
  root: string,
  mutants: readonly Mutant[],
  limits: HuntLimits,
  options: { readonly fresh: true | undefined; readonly quiet: true | undefined },
): Promise<MutantResult[]> {
  const ledger = await HuntCache.open(root, join(root, LEDGER), options.fresh === true);
  const program = await mutantProgram(root);
  const healthy = new MutantProcess(root, program.script, TRIAL_LIMIT_MS);
  const rows: MutantResult[] = [];
  try {
    for (const mutant of mutants) {
      const known = await ledger.find(mutant, limits);
      const result = known ?? (await hunt(root, healthy, mutant, limits));
      if (known === undefined) await ledger.save(mutant, limits, result);
      rows.push({ mutant, hunt: result });
      if (!options.quiet)
        process.stderr.write(`mutants: ${rows.length}/${mutants.length} ${mutant.id}: ${describeHunt(result)}\n`);
    }
  } finally {
    healthy.close();
    await program.remove();
  }
  return rows;
}

function describeHunt({ trials, seconds, violated, unsound }: MutantResult['hunt']): string {
  const by = violated.map(({ check }) => check).join(' ') || 'NOT FOUND';
  const unsoundly = unsound.length === 0 ? '' : `; violated without it too: seeds ${unsound.join(' ')}`;
  return `${by} at trial ${trials}, ${seconds} s${unsoundly}`;
}

function printTable(rows: readonly MutantResult[], trials: number): void {
  const lines = rows.map(({ mutant, hunt: result }) => {
    const by = result.violated.map(({ check }) => check).join(' ');
    const foundBy = by === '' ? styleText('red', `nothing (${mutant.expects.join(' ')})`) : by;
    return [mutant.id, mutant.description, foundBy, `${result.trials} of ${trials}`, result.seconds];
  });
  const head = ['mutant', 'defect', 'found by', 'at trial', 'seconds'];
  process.stdout.write(`${ruledTable(head, lines, { colWidths: [36, 50, 30, 12, 9] })}\n`);
}
