import type { Command } from 'commander';
import { DEFAULT_OUTPUT_DIR, readConfig } from '../experiment/scenario/file/config.ts';

/** Fills in the options that the command line does not set from the project's configuration file. */
export async function applyConfig(called: Command): Promise<void> {
  const { out, scenarios, ...values } = await readConfig(process.cwd());
  for (let command: Command | null = called; command !== null; command = command.parent) {
    for (const option of command.options) {
      const name = option.attributeName();
      const value = name === 'out' ? rebaseOutputFolder(out, option.defaultValue) : Reflect.get(values, name);
      if (value !== undefined && command.getOptionValueSource(name) !== 'cli')
        command.setOptionValueWithSource(name, value, 'config');
    }
  }
}

/** Moves a command's default output folder below the configured one, so that no command replaces another's results. */
function rebaseOutputFolder(out: string | undefined, usual: unknown): string | undefined {
  if (out === undefined || typeof usual !== 'string' || !usual.startsWith(DEFAULT_OUTPUT_DIR)) return undefined;
  return out + usual.slice(DEFAULT_OUTPUT_DIR.length);
}
