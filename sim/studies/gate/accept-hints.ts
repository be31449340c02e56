import { acceptHint } from '../../../reports/gate/words.ts';
import { quoteForShell } from '../../shell.ts';
import { DEFAULT_FOLDERS, type SuiteOptions } from './suite.ts';

/**
 * The advice to accept the whole suite, or the scenarios selected by `--only`. Without its `--suite` and `--baselines`,
 * the command would overwrite the default baselines.
 */
export function acceptHints(options: SuiteOptions) {
  const folders = (['suite', 'baselines'] as const).flatMap((flag) =>
    options[flag] === DEFAULT_FOLDERS[flag] ? [] : [`--${flag}`, quoteForShell(options[flag])],
  );
  const only = options.only === undefined ? [] : ['--only', quoteForShell(options.only.join(','))];
  return { whole: acceptHint(folders), selected: acceptHint([...folders, ...only]) };
}
