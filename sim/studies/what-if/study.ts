import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { placeOf } from '../../experiment/scenario-file/find.ts';
import { UserError } from '../../experiment/user-error.ts';
import { writeWhole } from '../../files.ts';
import { whatIfStudy } from './answer.ts';
import { assessCeph } from './ceph/assess.ts';
import { latencyIn } from './latency.ts';
import { assessListing } from './listing/assess.ts';
import type { OnStage, Question } from './question.ts';

/**
 * Answers `evenkeel what-if`, and writes the scripts of a plan into `out`.
 *
 * @param command - The command line that repeats it.
 */
export async function studyWhatIf(
  question: Question & { readonly out: string },
  root: string,
  command: string,
  onStage: OnStage,
) {
  const assess = (await isFolder(question, root)) ? assessCeph : assessListing;
  const assessed = await assess(question, root, onStage);
  const scene = (question.trace ?? question.rate) === undefined ? undefined : assessed.scene();
  const result = { ...assessed.result, ...(scene && { latency: await latencyIn(scene, question, root, onStage) }) };
  const scripts: string[] = [];
  for (const [name, text] of Object.entries<string>(assessed.scripts)) {
    const file = resolve(root, question.out, name);
    await writeWhole(file, text);
    scripts.push(placeOf(root, file));
  }
  return { study: whatIfStudy(result, question, command, scripts), figures: { ...result, scripts } };
}

/** @throws UserError for an option that belongs to the other kind of cluster */
async function isFolder(question: Question, root: string): Promise<boolean> {
  const found = await stat(resolve(root, question.cluster)).catch(() => undefined);
  if (found === undefined) return false;
  const [kind, accepted, others] = found.isDirectory()
    ? (['folder', 'a file that lists disks', ['code', 'class', 'stored']] as const)
    : (['file', 'a folder of Ceph’s dumps', ['after']] as const);
  const stray = others.find((option) => question[option] !== undefined);
  if (stray) throw new UserError(`--${stray}: --cluster is a ${kind}; accepted: with ${accepted}`);
  return found.isDirectory();
}
