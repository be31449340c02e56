import { resolve } from 'node:path';
import { stringify } from 'yaml';
import { placeOf } from '../../experiment/scenario-file/find.ts';
import { quoted } from '../../experiment/sweep/command.ts';
import { writeWhole } from '../../files.ts';
import { commandLine } from '../../installation.ts';
import { durabilityStudy } from './answer.ts';
import { assessDurability, type Effort, type Row } from './durability.ts';
import { type DurabilityOptions, questionOf } from './question.ts';

/**
 * Answers `evenkeel durability`, and writes a scenario of one loss into `out`.
 *
 * @param command - The command line that repeats it.
 */
export async function studyDurability(
  options: DurabilityOptions & Effort & { readonly out: string },
  root: string,
  command: string,
  onStage: (stage: string) => Promise<void>,
) {
  const { years, seed, out } = options;
  const { result, scenario } = await assessDurability(await questionOf(options, root), { years, seed }, root, onStage);
  const file = resolve(root, out, 'data-loss.yaml');
  await writeWhole(file, stringify(scenario));
  const place = placeOf(root, file);
  // Programs read `replicas` in `durability` as a number of copies, so codes that nobody asked for stand apart.
  const isAsked = (row: Row, i: number) =>
    i === 0 || (options.code ?? options.replicas) !== undefined || row.code === String(row.replicas);
  const durability = result.durability.filter(isAsked);
  const codes = result.durability.filter((row, i) => !isAsked(row, i));
  return {
    study: durabilityStudy(result, command, commandLine(`run ${quoted(place)}`)),
    figures: { ...result, durability, codes, scenario: place },
  };
}
