import { Argument, Command } from 'commander';
import { z } from 'zod';
import { MAX_COLUMNS, wrapText } from '../../../reports/export/terminal.ts';
import { isUserError, UserError } from '../../base/errors.ts';
import { importForListing } from '../../experiment/custom/modules/import-module.ts';
import { withTopLevelDefaults } from '../../experiment/scenario/file/defaults.ts';
import { displayPath, findScenarioFile, scenarioFolders, scenarioNames } from '../../experiment/scenario/file/find.ts';
import { ignoreNoScenarioExport, readScenario } from '../../experiment/scenario/file/read.ts';
import { formatScenarioList, type ListedScenario } from '../output/scenario-list.ts';

export function listCommand(): Command {
  return new Command('list')
    .description('list scenarios, algorithms or settings')
    .addArgument(
      new Argument('[what]', 'what to list').choices(['scenarios', 'algorithms', 'settings']).default('scenarios'),
    )
    .argument('[words...]', 'only the settings with these words in their path or meaning')
    .option('--names', 'print only the names of the scenario files, without loading them')
    .action(async (what: string, words: readonly string[], { names }: { readonly names?: true }) => {
      const root = process.cwd();
      if (what === 'settings')
        process.stdout.write(
          (await import('../output/settings.ts')).formatMatchingSettings(words, process.stdout.columns),
        );
      else if (words.length > 0)
        throw new UserError(`list ${what}: found '${words.join(' ')}'; accepted: words after list settings`);
      else if (what === 'algorithms')
        process.stdout.write((await import('../output/catalogue.ts')).formatAlgorithmCatalogue(process.stdout.columns));
      else process.stdout.write(names ? `${(await scenarioNames(root)).join('\n')}\n` : await listScenarios(root));
    });
}

async function listScenarios(root: string): Promise<string> {
  const rows = await Promise.all((await scenarioNames(root)).map((name) => scenarioRow(root, name)));
  const list = formatScenarioList(rows.filter((row) => row !== undefined));
  const { project, found, shipped } = await scenarioFolders(root);
  const folders = [...project, found, ...shipped].map((folder) => `${displayPath(root, folder) || '.'}/`);
  const hint = `Names are looked up in ${folders.join(', ')}. Any other scenario runs by its path.`;
  return `${list}\n${wrapText(hint, MAX_COLUMNS, '', false)}\n`;
}

/** The fields of a scenario that `list` shows. Validating the whole scenario would take ten times as long. */
const listedFieldsSchema = z.object({ question: z.string(), variants: z.record(z.string(), z.unknown()) });

/** A scenario's row in the list. An unreadable file shows its error; a module that holds no scenario gets no row. */
async function scenarioRow(root: string, name: string): Promise<ListedScenario | undefined> {
  let path: string | undefined;
  try {
    path = await findScenarioFile(root, name);
    const written = await readScenario(path, displayPath(root, path), importForListing).catch(ignoreNoScenarioExport);
    if (written === undefined) return undefined;
    const { data } = listedFieldsSchema.safeParse(withTopLevelDefaults(written.raw, path));
    if (data === undefined) return { name, path, about: `${written.file}: found no scenario`, variants: [] };
    return { name, path, about: data.question, variants: Object.keys(data.variants) };
  } catch (error) {
    if (!isUserError(error)) throw error;
    return { name, path, about: error.message, variants: [] };
  }
}
