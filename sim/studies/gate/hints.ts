import { formatList } from '../../../reports/answer/format.ts';
import { type JudgedFigure, needsSecondLook } from '../../../reports/gate/result.ts';
import { acceptHint } from '../../../reports/gate/words.ts';
import { quoteForShell } from '../../base/shell.ts';
import { commandLine } from '../../installation.ts';
import { DEFAULT_FOLDERS, type SuiteOptions, type SuiteTrials } from './suite.ts';

/** The advice to accept the whole suite, or the scenarios selected by `--only`. */
export function acceptHints(options: SuiteOptions) {
  return { whole: acceptHint(folderFlags(options)), selected: acceptHint(selectionFlags(options)) };
}

/**
 * The advice on paired figures that are unclear: a run against the revision, which gives them a second look. After a
 * second look, only more seeds in the scenario help. Undefined if there is no such figure.
 *
 * @param revision - Undefined if no commit holds the code of the baselines.
 */
export function decideHint(
  figures: readonly JudgedFigure[],
  secondLooks: readonly SuiteTrials[],
  revision: string | undefined,
  options: SuiteOptions,
): string | undefined {
  const open = figures.filter(needsSecondLook);
  if (open.length === 0) return undefined;
  const edits = secondLooks
    .filter(({ measurement }) => open.some((row) => row.scenario === measurement.scenario && row.seeds !== undefined))
    .map(({ planned }) => `\`seeds: ${planned.seeds.length}\` in ${planned.loaded.file}`);
  const words = [commandLine('gate', 'gate'), '--against', quoteForShell(revision ?? 'REVISION')];
  const command = [...words, ...selectionFlags(options)].join(' ');
  return edits.length === 0 ? `run ${command}` : `set ${formatList(edits)}, and run ${command}`;
}

/** Without its `--suite` and `--baselines`, a command would use or overwrite the default folders. */
function folderFlags(options: SuiteOptions): string[] {
  return (['suite', 'baselines'] as const).flatMap((flag) =>
    options[flag] === DEFAULT_FOLDERS[flag] ? [] : [`--${flag}`, quoteForShell(options[flag])],
  );
}

function selectionFlags(options: SuiteOptions): string[] {
  const only = options.only === undefined ? [] : ['--only', quoteForShell(options.only.join(','))];
  return [...folderFlags(options), ...only];
}
