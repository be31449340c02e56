import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  isReplaceable,
  makeFolder,
  moveGeneratedFile,
  requireReplaceable,
  writeAtomically,
} from '../../../base/files.ts';

const NAMES = ['plan.sh', 'undo.sh'];

/**
 * Writes the scripts of an answer, if it has any. The scripts of an earlier answer move to `earlier/N`: the old plan
 * must not be mistaken for the new one, and the old `undo.sh` may be the only way back.
 *
 * @throws WriteError
 */
export async function writeScriptsKeepingOld(folder: string, scripts: Readonly<Record<string, string>>) {
  const isOwn = (name: string) =>
    existsSync(join(folder, name)) && isReplaceable(join(folder, name), 'script of a plan');
  const old = NAMES.filter(isOwn);
  let number = 1;
  while (existsSync(join(folder, 'earlier', `${number}`))) number++;
  const aside = join(folder, 'earlier', `${number}`);
  for (const name of Object.keys(scripts)) requireReplaceable(join(folder, name), 'script of a plan');
  if (old.length > 0) await makeFolder(aside);
  for (const name of old) moveGeneratedFile(join(folder, name), join(aside, name), 'script of a plan');
  // undo.sh is written first, so that plan.sh never exists without it.
  for (const [name, text] of Object.entries(scripts).reverse()) await writeAtomically(join(folder, name), text);
  return { written: Object.keys(scripts).map((name) => join(folder, name)), aside: old.length > 0 ? aside : undefined };
}
