import { existsSync, realpathSync } from 'node:fs';
import { chmod, readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { styleText } from 'node:util';
import { Command, Option } from 'commander';
import { UserError } from '../../../base/errors.ts';
import { writeAtomically } from '../../../base/files.ts';
import { CONFIG_FILES } from '../../../experiment/scenario/file/config.ts';
import { type Family, families } from '../../../experiment/schema/scenario-schema.ts';
import { commandLine, HOME, isCheckout, MANUAL } from '../../../installation.ts';
import {
  foldersUpTo,
  type PackageManager,
  scriptLine,
  textOf,
} from '../../../studies/gate/revision/package-manager.ts';
import { describeAddressProblem, findAddressProblems } from './init-address.ts';
import { algorithmFiles, LANGUAGES, type Language } from './init-algorithm.ts';
import { CONFIG, EXAMPLES } from './init-files.ts';
import { GATE_SCRIPT, type Script, scriptsOf, withScript } from './init-scripts.ts';
import { type Repository, repositoryOf, workflow, workflowFile } from './init-workflow.ts';

const SCHEMA = 'sim/scenario.schema.json';
const IGNORED = ['node_modules/', '.evenkeel/', 'reports/out/'];

export function initCommand(): Command {
  return new Command('init')
    .description('write a scenario, an algorithm with its test, npm scripts and a CI workflow; nothing is replaced')
    .option('--balancer', 'write a balancer; the default')
    .option('--placement', 'write a placement')
    .option('--rebalancer', 'write a rebalancer')
    .addOption(new Option('--language <name>', 'language of the algorithm').choices(LANGUAGES).default('typescript'))
    .action(async (options: Partial<Record<Family, true>> & { language: Language }) => {
      const chosen = families.filter((family) => options[family]);
      const root = process.cwd();
      const repository = await repositoryOf(root);
      process.stdout.write(await init(root, repository, chosen.length === 0 ? ['balancer'] : chosen, options.language));
      for (const problem of await findAddressProblems(root, repository))
        process.stderr.write(`${styleText('yellow', 'warning')} ${describeAddressProblem(problem)}\n`);
    });
}

/** Writes a new project's files. Returns a summary of them, and the commands to run next. */
async function init(
  root: string,
  repository: Repository,
  chosen: readonly Family[],
  language: Language,
): Promise<string> {
  if (isCheckout(root))
    throw new UserError("init: found evenkeel's own checkout; accepted: a project that has evenkeel installed");
  const home = installedFolder(root);
  const fromScenarios = (file: string) => relative(join(root, 'scenarios'), join(home, file)).replaceAll('\\', '/');
  const header = `# yaml-language-server: $schema=${fromScenarios(SCHEMA)}\n# Manual: ${fromScenarios(MANUAL)}\n`;
  const own = chosen.flatMap((family) => scriptsOf(EXAMPLES[family].name));
  const scripts = await addScripts(join(root, 'package.json'), [...own, GATE_SCRIPT]);
  const lineOf = (script: Script, words: string) => {
    const name = scripts.names.get(script);
    const { manager } = repository;
    return name ? scriptLine(manager, name, words) : `${manager.exec} evenkeel ${script.command} ${words}`.trim();
  };
  const files = {
    ...Object.fromEntries(chosen.flatMap((family) => exampleFiles(family, language, header))),
    [CONFIG_FILES.find((file) => existsSync(join(root, file))) ?? 'evenkeel.config.json']: CONFIG,
    [workflowFile(root, repository)]: workflow(repository, (words) => lineOf(GATE_SCRIPT, words)),
  };
  const done: string[] = [];
  for (const [file, text] of Object.entries(files)) {
    const exists = existsSync(join(root, file));
    if (!exists) await writeAtomically(join(root, file), text);
    if (!exists && text.startsWith('#!')) await chmod(join(root, file), 0o755);
    done.push(`${exists ? 'kept ' : 'wrote'} ${file}`);
  }
  done.push(...scripts.done);
  const ignored = await addToGitignore(join(root, '.gitignore'));
  if (ignored.length > 0) done.push(`added ${ignored.join(', ')} to .gitignore`);
  for (const family of chosen) {
    const file = `scenarios/${EXAMPLES[family].name}.yaml`;
    const path = `./${algorithmFiles(family, language).entry}`;
    if (!(await readFile(join(root, file), 'utf8')).split(/[\s,'"}]/).includes(path))
      done.push(`${file} does not run ${path} yet: add the variant { ${family}: ${path} }`);
  }
  return `${done.join('\n')}

Run the scenario, compare your algorithm with known ones, give the gate a baseline, and check each change against it:
  ${own.map((script) => lineOf(script, '--open')).join('\n  ')}
  ${lineOf(GATE_SCRIPT, 'accept --reason "The first version"')}
  ${lineOf(GATE_SCRIPT, '')}

See what your algorithm does well and badly, and test it:
  ${chosen.map((family) => commandLine(`traits scenarios/${algorithmFiles(family, language).entry} --open`)).join('\n  ')}
  ${testCommands(root, repository.manager).join('\n  ')}

Manual: ${relative(root, join(home, MANUAL))}
`;
}

/** Returns the name that each script has in the package.json, and a line for each change. */
async function addScripts(file: string, wanted: readonly Script[]) {
  const names = new Map<Script, string>();
  // A new package.json would hide the settings of one in a folder above.
  if (!existsSync(file)) return { names, done: ['skipped the npm scripts, because this folder has no package.json'] };
  const done: string[] = [];
  let text = textOf(file);
  for (const script of wanted) {
    const added = withScript(text, script);
    const why = added.name === script.name ? '' : `, because the name "${script.name}" is taken`;
    if (added.text !== text) done.push(`added the script "${added.name}" to package.json${why}`);
    names.set(script, added.name);
    text = added.text;
  }
  if (done.length > 0) await writeAtomically(file, text);
  return { names, done };
}

function exampleFiles(family: Family, language: Language, header: string): [file: string, text: string][] {
  const { name, scenario } = EXAMPLES[family];
  const { entry, files } = algorithmFiles(family, language);
  const text = scenario.replace(`my-${family}.ts`, entry);
  return [
    [`scenarios/${name}.yaml`, header + text],
    ...Object.entries(files).map(([file, source]): [string, string] => [`scenarios/${file}`, source]),
  ];
}

/** evenkeel's folder as the project sees it. With pnpm that is a link, whose target changes with each upgrade. */
function installedFolder(root: string): string {
  const folders = foldersUpTo(root, '').map((folder) => join(folder, 'node_modules/evenkeel'));
  return folders.find((folder) => existsSync(folder) && realpathSync(folder) === realpathSync(HOME)) ?? HOME;
}

/** Only npm offers the program of evenkeel's peer dependency to the project. */
function testCommands(root: string, { name, exec }: PackageManager): readonly string[] {
  const hasVitest = name === 'npm' || /"vitest"\s*:/.test(textOf(join(root, 'package.json')));
  return [...(hasVitest ? [] : [`${name} add -D vitest`]), `${exec} vitest run scenarios`];
}

/** Adds evenkeel's folders to a `.gitignore` file, and returns the lines that it added. */
async function addToGitignore(file: string): Promise<readonly string[]> {
  const text = textOf(file);
  const bare = (line: string) => line.trim().replace(/^\/|\/$/g, '');
  const missing = IGNORED.filter((line) => !text.split('\n').map(bare).includes(bare(line)));
  if (missing.length > 0) await writeAtomically(file, `${text.replace(/[^\n]$/, '$&\n')}${missing.join('\n')}\n`);
  return missing;
}
