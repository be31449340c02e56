import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { UserError } from '../../base/errors.ts';
import { displayPath } from '../../experiment/scenario/file/find.ts';
import { notice } from '../../notices/notice.ts';
import { hasCephDumps } from '../../topology/read.ts';
import { assessCeph } from './dumps/assess.ts';
import { assessEachLoss } from './dumps/each-loss.ts';
import { jsonOf } from './json.ts';
import { measureLatency } from './latency.ts';
import { assessListing } from './listing/assess.ts';
import { writeScriptsKeepingOld } from './plan/script-files.ts';
import { blameErrorsOn, type OnStage, type WhatIfQuestion } from './question.ts';
import { failsOrMayFail } from './result.ts';
import { whatIfStudy } from './words/answer.ts';
import { eachLossStudy } from './words/each-loss.ts';
import { describeParsedListing } from './words/parsed-listing.ts';

const EACH = 'each:';

/**
 * Answers `evenkeel what-if`, and writes the scripts of a plan into `out`.
 *
 * @param command - The command line that repeats the study.
 */
export async function studyWhatIf(
  question: WhatIfQuestion & { readonly out: string },
  root: string,
  command: string,
  onStage: OnStage,
) {
  const answer = await answerQuestion(question, root, command, onStage);
  const { written, aside } = await writeScriptsKeepingOld(resolve(root, question.out), answer.scripts);
  const scripts = written.map((file) => displayPath(root, file));
  const study = answer.describe(scripts);
  const moved = aside === undefined ? [] : [notice('scripts-aside', 'decisive', { folder: displayPath(root, aside) })];
  return {
    study: { ...study, notices: [...(study.notices ?? []), ...moved] },
    figures: { ...jsonOf(answer.result), scripts },
    missesGoal: failsOrMayFail(answer.result),
  };
}

async function answerQuestion(question: WhatIfQuestion, root: string, command: string, onStage: OnStage) {
  const isCeph = await checkOptionsForClusterKind(question, root);
  const { lose = [], ...others } = question;
  const each = lose.find((target) => target.startsWith(EACH));
  if (isCeph && each) {
    refuseOptions(
      question,
      ['balance', 'growth', 'rate', 'trace'],
      `cannot be combined with ${each}; give the name of one loss`,
    );
    const named = lose.filter((target) => target !== each);
    const rest = { ...others, ...(named.length > 0 && { lose: named }) };
    const result = await assessEachLoss(each.slice(EACH.length), rest, root, onStage);
    return { result, scripts: {}, describe: () => eachLossStudy(result, rest, command) };
  }
  const assessed = await (isCeph ? assessCeph : assessListing)(question, root, onStage);
  const scene = (question.trace ?? question.rate) === undefined ? undefined : await assessed.scene();
  const result = {
    ...assessed.result,
    ...(scene && { latency: await measureLatency(scene, question, root, onStage) }),
  };
  const describe = (scripts: readonly string[]) =>
    result.reading
      ? describeParsedListing(result, result.reading, question, command)
      : whatIfStudy(result, question, command, scripts);
  return { result, scripts: assessed.scripts, describe };
}

/**
 * Says whether `--cluster` is a folder of Ceph dumps rather than a disk listing.
 *
 * @throws UserError for options that do not suit this kind of cluster
 */
async function checkOptionsForClusterKind(question: WhatIfQuestion, root: string): Promise<boolean> {
  const found = await stat(resolve(root, question.cluster)).catch(() => undefined);
  if (found === undefined) return false;
  if (await blameErrorsOn('--cluster', question.cluster)(() => hasCephDumps(resolve(root, question.cluster)))) {
    refuseOptions(
      question,
      ['code', 'stored', 'capacity'],
      '--cluster is a folder, but this option needs a file that lists disks',
    );
    if (!question.balance)
      refuseOptions(question, ['pool', 'class', 'maxBytes'], 'it limits a plan, so it works only with --balance');
    return true;
  }
  const what = found.isDirectory() ? 'holds a listing' : 'is a file';
  const needsDumps = `--cluster ${what}, but this option needs a folder of Ceph’s dumps`;
  refuseOptions(question, ['after', 'remove', 'pgNum', 'pool', 'maxBytes'], needsDumps);
  const each = question.lose?.find((target) => target.startsWith(EACH));
  if (each) throw new UserError(`--lose ${each}: ${needsDumps}`);
  return false;
}

function refuseOptions(question: WhatIfQuestion, options: readonly (keyof WhatIfQuestion)[], why: string): void {
  const stray = options.find((option) => question[option] !== undefined);
  if (stray) throw new UserError(`--${stray.replace(/[A-Z]/, '-$&').toLowerCase()}: ${why}`);
}
