import { resolve } from 'node:path';
import { Command, Option } from 'commander';
import { checkOutputFolder, STUDY_FILES } from '../../base/files.ts';
import { ALGORITHM_LIST_KEYS } from '../../experiment/scenario/file/algorithm-list.ts';
import { traitResult, traitsStudy } from '../../studies/traits/answer.ts';
import { type AlgorithmLists, candidatesOf } from '../../studies/traits/candidates.ts';
import { traitsPage } from '../../studies/traits/page.ts';
import { examineAlgorithms } from '../../studies/traits/study.ts';
import { interruptible } from '../interrupt.ts';
import { progressLogger } from '../output/progress.ts';
import { presentStudy, reproducibleCommandLine, type StudyOptions, withStudyOptions } from '../output/study.ts';

/** `evenkeel traits`: what algorithms do well and badly, and what they cost. */
export function traitsCommand(): Command {
  const command = new Command('traits')
    .description('measure what an algorithm does well and badly, and what it costs, beside shipped ones')
    .argument('[algorithms...]', 'the path of your own, a shipped one, or {"name":…,"options":…}');
  for (const list of ALGORITHM_LIST_KEYS) {
    const about = `the ${list} to show beside it, in place of four usual ones: all, names or paths, comma-separated`;
    command.addOption(
      new Option(`--${list} <list>`, about).conflicts(ALGORITHM_LIST_KEYS.filter((other) => other !== list)),
    );
  }
  return withStudyOptions(command).action((words: string[], options: StudyOptions & AlgorithmLists) =>
    runTraits(process.cwd(), words, options, reproducibleCommandLine(command)),
  );
}

async function runTraits(
  root: string,
  words: readonly string[],
  options: StudyOptions & AlgorithmLists,
  command: string,
) {
  const { family, candidates } = await candidatesOf(root, words, options);
  const own = candidates.find(({ isOwn }) => isOwn);
  const name = own?.name.replace(/\W+/g, '-').slice(0, 80) ?? `${family}s`;
  await checkOutputFolder(resolve(root, options.out, name), STUDY_FILES);
  const onProgress = progressLogger('traits', options);
  const figures = await interruptible((interrupt) => examineAlgorithms(family, candidates, { interrupt, onProgress }));
  const study = traitsStudy(figures, command);
  await presentStudy(root, name, study, traitResult(figures), options, (_, index) => traitsPage(figures, study, index));
}
