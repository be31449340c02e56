import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { HOME } from '../../installation.ts';

/**
 * What writes a group of generated files: the tests that otherwise compare them, or a command of evenkeel. Tests are
 * named without their ending, so that they may move to another suite.
 */
export type Part = { readonly tests: readonly string[] } | { readonly command: readonly string[] };

/**
 * The quick parts come first, and `profiles` precedes the parts that play them. The gate's baselines are no part:
 * accepting them takes a reason.
 */
export const PARTS: Readonly<Record<string, Part>> = {
  reference: {
    tests: [
      'sim/experiment/scenario/reference/json-schema',
      'sim/experiment/scenario/reference/protocol-schema',
      'sim/experiment/scenario/reference/settings',
      'sim/experiment/faults/fault-reference',
      'sim/record/json-schema',
    ],
  },
  answers: { tests: ['reports/compare/wording', 'reports/gate/result'] },
  gallery: { tests: ['reports/charts/gallery'] },
  traits: { tests: ['sim/studies/traits/measure'] },
  profiles: { tests: ['sim/traffic/profile/profile'] },
  docs: { tests: ['sim/cli/examples'] },
  pictures: { tests: ['sim/cli/pictures'] },
  mutants: { command: ['mutants', '--write'] },
  power: { command: ['gate', 'power', '--write'] },
};

/** Whether the test code in this file rewrites other files under vitest's `--update`. */
export function writesFiles(file: string): boolean {
  return /\.(toMatch(File)?Snapshot|snapshotUpdateState)\b/.test(readFileSync(join(HOME, file), 'utf8'));
}

/** The arguments for `node` that write a part's files, from {@link HOME}. */
export function argumentsOf(part: Part): readonly string[] {
  if ('command' in part) return ['sim/cli/start.mjs', ...part.command];
  const files = part.tests.flatMap(findWriters);
  return ['node_modules/vitest/vitest.mjs', 'run', '--config', '.vitest.config.ts', ...files, '--update'];
}

function findWriters(test: string): readonly string[] {
  const folder = posix.dirname(test);
  const files = readdirSync(join(HOME, folder))
    .map((name) => `${folder}/${name}`)
    .filter((file) => file.startsWith(`${test}.`) && writesFiles(file));
  // Without a file, vitest would run and update every suite.
  if (files.length === 0) throw new Error(`${test}: found no test of this name that writes a file`);
  return files;
}
