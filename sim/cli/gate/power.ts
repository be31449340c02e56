import { join } from 'node:path';
import { Command } from 'commander';
import { powerForReadme, powerForTerminal } from '../../../reports/gate/power/tables.ts';
import { writeTable } from '../../fuzz/mutation/report.ts';
import { measurePower, RESULT_PLACE } from '../../studies/gate/power/study.ts';
import { planSuite } from '../../studies/gate/suite.ts';
import { jobsOption, parseNames, wholeNumberParser } from '../options.ts';
import { progressLogger } from '../output/progress.ts';
import type { SuiteFlags } from './runner.ts';

interface PowerOptions extends SuiteFlags {
  readonly runs: number;
  readonly write?: true;
}

const MAX_RUNS = 1_000_000;

export function powerCommand(): Command {
  return new Command('power')
    .description(
      'measure the gate itself: plant harmless changes and real regressions in copies of the project, and count which of them fail it',
    )
    .option('--runs <n>', 'gate runs to draw for each share of the seeds', wholeNumberParser(1, MAX_RUNS), 100)
    .option('--only <scenarios>', 'only these scenarios of the suite, comma-separated', parseNames)
    .addOption(jobsOption())
    .option('--json', 'print the result as JSON')
    .option('--write', `put the result into ${RESULT_PLACE.page}`)
    .action(async (_own: unknown, self: Command) => {
      await showPower(process.cwd(), self.optsWithGlobals<PowerOptions>());
    });
}

async function showPower(root: string, options: PowerOptions): Promise<void> {
  const plan = await planSuite(root, options);
  const note = progressLogger('gate power', { quiet: options.quiet === true });
  const power = await measurePower(root, plan, options, note);
  process.stdout.write(options.json === true ? `${JSON.stringify(power, null, 2)}\n` : powerForTerminal(power));
  if (options.write) await writeTable(join(root, RESULT_PLACE.page), powerForReadme(power), RESULT_PLACE.begin);
}
