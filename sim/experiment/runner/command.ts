import { joinNames } from '../../base/names.ts';
import { quoteForShell } from '../../base/shell.ts';
import { commandLine } from '../../installation.ts';
import { withoutSharedDefaults } from '../scenario/defaults/settings.ts';
import { narrowAlgorithmList } from '../scenario/file/algorithm-list.ts';
import { isAtOrBelow } from '../scenario/file/override.ts';
import { type SettingAssignment, settingText } from '../scenario/file/set-path.ts';

/**
 * The command line that runs the same trials again.
 *
 * @param pilot - A variant on which these variants depend, and which must therefore stay in a list of algorithms.
 * @param known - All names that `--variants` takes.
 */
export function reproductionCommand(
  command: 'run' | 'compare',
  reference: string,
  overrides: readonly SettingAssignment[],
  variants: readonly string[],
  seeds: readonly number[] | 'auto',
  pilot?: string,
  known: readonly string[] = variants,
): string {
  const listed = pilot === undefined || variants.includes(pilot) ? variants : [pilot, ...variants];
  // A list of algorithms already names the variants, unless another override also changes `variants`.
  const isListed =
    listed === variants &&
    overrides.some((set) => narrowAlgorithmList(variants, set)) &&
    !overrides.some((set) => isAtOrBelow(set, 'variants'));
  const settings = withoutSharedDefaults(overrides).map((set) => {
    const list = narrowAlgorithmList(listed, set);
    return list === undefined ? `--set ${quoteForShell(settingText(set))}` : quoteForShell(`--${settingText(list)}`);
  });
  const chosen = isListed ? [] : ['--variants', quoteForShell(joinNames(variants, known))];
  const words = [...chosen, formatSeedOption(seeds), ...settings];
  return [commandLine(command), quoteForShell(reference), ...words].join(' ');
}

/** Gives `--seeds 10` for seeds 1 to 10, `--seed 7` for seed 7 alone, and otherwise a list. */
function formatSeedOption(seeds: readonly number[] | 'auto'): string {
  if (seeds === 'auto') return '--seeds auto';
  if (seeds.every((seed, position) => seed === position + 1)) return `--seeds ${seeds.length}`;
  return seeds.length === 1 ? `--seed ${seeds[0]}` : `--seeds ${seeds.join(',')}`;
}
