import type { RunOptions } from '../options.ts';
import { WATCHED_VARIABLE } from './protocol.ts';

/** Runs a command once, or after each change of its files with `--watch`. */
export async function runOrWatch<Options extends RunOptions>(
  options: Options,
  command: (options: Options) => Promise<void>,
): Promise<void> {
  if (options.watch) return (await import('./watcher.ts')).watch(process.cwd());
  if (process.env[WATCHED_VARIABLE] === undefined) return command(options);
  // The processes that the command starts are not watched themselves.
  delete process.env[WATCHED_VARIABLE];
  return (await import('./watched-runs.ts')).runForWatcher(options, command);
}
