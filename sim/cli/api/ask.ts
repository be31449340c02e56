import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { stripVTControlCharacters } from 'node:util';
import { HOME } from '../../installation.ts';
import type { CommonOptions } from './options.ts';
import { optionsToArguments } from './words.ts';

/**
 * Runs a command and returns its `--json` output with its exit code. The command gets its own process, because a study
 * may compute for minutes without yielding: that must not block the caller, and must end when the caller aborts.
 *
 * @throws Error with the command's message and `exitCode` if the command gives no result
 */
export async function runJsonCommand<Result>(
  command: readonly string[],
  { signal, ...options }: CommonOptions,
): Promise<Result & { readonly exitCode: number }> {
  signal?.throwIfAborted();
  const words = [join(HOME, 'sim/cli/start.mjs'), ...command, ...optionsToArguments(options), '--json', '--quiet'];
  // Keep the child process from writing to the GitHub job summary, which belongs to the caller.
  const env = { ...process.env, GITHUB_STEP_SUMMARY: '' };
  const child = spawn(process.execPath, words, { env, stdio: ['ignore', 'pipe', 'pipe'] });
  const stop = () => child.kill();
  signal?.addEventListener('abort', stop);
  process.once('exit', stop);
  try {
    const ended = once(child, 'close');
    const [result, stderr, [exitCode, killSignal]] = await Promise.all([text(child.stdout), text(child.stderr), ended]);
    // Custom code may print before the result, which is the last object that begins a line.
    if (result.endsWith('\n}\n')) return { ...JSON.parse(result.slice(result.lastIndexOf('\n{\n') + 1)), exitCode };
    signal?.throwIfAborted();
    const message = stripVTControlCharacters(stderr)
      .replace(/^error:? |^\(add --help.*/gm, '')
      .trim();
    throw Object.assign(new Error(message || `${command[0]} ended with ${killSignal ?? exitCode}`), { exitCode });
  } finally {
    signal?.removeEventListener('abort', stop);
    process.off('exit', stop);
  }
}
