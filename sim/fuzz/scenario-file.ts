import { join, resolve } from 'node:path';
import { stringify } from 'yaml';
import { writeGeneratedFile } from '../base/files.ts';
import { displayPath, FUZZ_FINDINGS_DIR } from '../experiment/scenario/file/find.ts';
import { commandLine } from '../installation.ts';
import type { FuzzTrial } from './fuzz-trial.ts';
import type { TrialFailure } from './judge.ts';

/** A trial as the text of a scenario file. */
export function scenarioText({ input }: FuzzTrial, comment: readonly string[]): string {
  return `${comment.map((line) => `# ${line}\n`).join('')}${stringify(input)}`;
}

/** The command that replays a saved trial. A file in the search's default folder is referred to by its name alone. */
export function replayCommand(root: string, file: string, { seed, input }: FuzzTrial): string {
  const isFound = file === resolve(root, FUZZ_FINDINGS_DIR, `${input.name}.yaml`);
  return `${commandLine('run', 'scenario')} ${isFound ? input.name : displayPath(root, file)} --seed ${seed}`;
}

/**
 * Writes a failing trial as a scenario file, atomically.
 *
 * @returns Its path.
 */
export async function writeScenario(
  root: string,
  outDir: string,
  trial: FuzzTrial,
  failures: readonly TrialFailure[],
): Promise<string> {
  const file = join(outDir, `${trial.input.name}.yaml`);
  const why = failures.map(({ check, detail }) => `${check}: ${detail.replaceAll('\n', ' ')}`);
  await writeGeneratedFile(
    file,
    'scenario of a search',
    scenarioText(trial, [...why, replayCommand(root, file, trial)]),
  );
  return file;
}
