import { Command, Option } from 'commander';
import { families } from '../../experiment/schema/scenario-schema.ts';
import { duelStudy } from '../../studies/duel/answer.ts';
import { DEFAULT_CASES } from '../../studies/duel/cases.ts';
import type { Pair } from '../../studies/duel/duel.ts';
import { DEFAULT_FIGURES, type MatchOptions, playMatch } from '../../studies/duel/match.ts';
import { setExitCode } from '../failure.ts';
import { interruptible } from '../interrupt.ts';
import { jobsOption, parseWholeNumber, wholeNumberParser } from '../options.ts';
import { duelProgress } from '../output/duel-progress.ts';
import { presentStudy, reproducibleCommandLine, type StudyOptions, withStudyOptions } from '../output/study.ts';

type DuelOptions = StudyOptions & Omit<MatchOptions, 'interrupt' | 'onProgress'>;

/** `evenkeel duel`: the traffic and faults under which each of two algorithms does worst against the other. */
export function duelCommand(): Command {
  const usual = families.map((family) => `${DEFAULT_FIGURES[family]} for ${family}s`).join(', ');
  const command = new Command('duel')
    .description('search for the traffic and faults under which A does worst against B, and the reverse')
    .argument('<a>', 'a shipped algorithm, the path of your own, or {"name":…,"options":…}')
    .argument('<b>', 'its opponent')
    .addOption(
      new Option('--family <name>', 'the kind of algorithm; by default recognised from A and B').choices(families),
    )
    .option('--figure <name>', `what is compared; by default ${usual}`)
    .option('--cases <n>', `cases to try; by default ${DEFAULT_CASES}`, wholeNumberParser(2, 1_000))
    .option('--seed <n>', 'seed from which the cases are drawn', parseWholeNumber, 1)
    .option('--confirm <n>', 'fresh seeds on which the findings are tested', wholeNumberParser(2, 1_000), 10)
    .addOption(jobsOption());
  return withStudyOptions(command).action((a: string, b: string, options: DuelOptions) =>
    runDuel(process.cwd(), [a, b], options, reproducibleCommandLine(command)),
  );
}

async function runDuel(root: string, words: Pair<string>, options: DuelOptions, command: string): Promise<void> {
  const progress = duelProgress(options);
  const { name, figures, violated } = await interruptible((interrupt) =>
    playMatch(root, words, { ...options, interrupt, onProgress: progress.onState }).finally(progress.onEnd),
  );
  await presentStudy(root, name, duelStudy(figures, command), figures, options);
  setExitCode({ violated });
}
