import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { Command } from 'commander';
import { CONFIG_FILES } from '../../experiment/scenario-file/config.ts';
import { UserError } from '../../experiment/user-error.ts';
import { writeWhole } from '../../files.ts';
import { commandLine, HOME, isCheckout } from '../../installation.ts';
import { BALANCER, BALANCER_TEST, CONFIG, SCENARIO, WORKFLOW } from './init-files.ts';

const SCHEMA = 'sim/scenario.schema.json';
const IGNORED = ['node_modules/', '.evenkeel/', 'reports/out/'];

export function initCommand(): Command {
  return new Command('init')
    .description('write a scenario, a balancer with its test and a CI workflow; files that exist stay as they are')
    .action(async () => {
      process.stdout.write(await init(process.cwd()));
    });
}

/** Returns a summary and the next commands. */
export async function init(root: string): Promise<string> {
  if (isCheckout(root))
    throw new UserError("init: found evenkeel's own checkout; accepted: a project that has evenkeel installed");
  const schema = relative(join(root, 'scenarios'), join(HOME, SCHEMA)).replaceAll('\\', '/');
  const files = {
    'scenarios/my-cluster.yaml': `# yaml-language-server: $schema=${schema}\n${SCENARIO}`,
    'scenarios/my-balancer.ts': BALANCER,
    'scenarios/my-balancer.test.ts': BALANCER_TEST,
    [CONFIG_FILES.find((file) => existsSync(join(root, file))) ?? 'evenkeel.config.json']: CONFIG,
    '.github/workflows/evenkeel.yml': WORKFLOW,
  };
  const done: string[] = [];
  for (const [file, text] of Object.entries(files)) {
    const exists = existsSync(join(root, file));
    if (!exists) await writeWhole(join(root, file), text);
    done.push(`${exists ? 'kept ' : 'wrote'} ${file}`);
  }
  const ignored = await ignore(join(root, '.gitignore'));
  if (ignored.length > 0) done.push(`added ${ignored.join(', ')} to .gitignore`);
  return `${done.join('\n')}

Compare the balancer with known ones, test it, and make its figures the baseline of the gate:
  ${commandLine('compare scenarios/my-cluster.yaml --open')}
  npx --no-install vitest run scenarios
  ${commandLine("gate accept --reason 'The first version'")}
`;
}

/** Returns the added lines. */
async function ignore(file: string): Promise<readonly string[]> {
  const text = existsSync(file) ? await readFile(file, 'utf8') : '';
  const bare = (line: string) => line.trim().replace(/^\/|\/$/g, '');
  const missing = IGNORED.filter((line) => !text.split('\n').map(bare).includes(bare(line)));
  if (missing.length > 0) await writeWhole(file, `${text.replace(/[^\n]$/, '$&\n')}${missing.join('\n')}\n`);
  return missing;
}
