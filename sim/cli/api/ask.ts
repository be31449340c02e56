import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { stripVTControlCharacters } from 'node:util';
import { HOME } from '../../installation.ts';
import type { CommonOptions } from './options.ts';
import { wordsOf } from './words.ts';

/**
 * What a command prints with `--json`, and its exit code. It runs in a process of its own, because a study may compute
 * for minutes without a pause: that must not block the caller, and must end when the caller aborts it.
 *
 * @throws Error with the command's message and `exitCode` if it gives no result
 */
export async function ask<Result>(
  command: readonly string[],
  { signal, ...options }: CommonOptions,
): Promise<Result & { readonly exitCode: number }> {
  signal?.throwIfAborted();
  const words = [join(HOME, 'sim/cli/start.mjs'), ...command, ...wordsOf(options), '--json', '--quiet'];
  // The caller decides what goes into a job's summary.
  const env = { ...process.env, GITHUB_STEP_SUMMARY: '' };
  const child = spawn(process.execPath, words, { env, stdio: ['ignore', 'pipe', 'pipe'] });
  const stop = () => child.kill();
  signal?.addEventListener('abort', stop);
  process.once('exit', stop);
  try {
    const ended = once(child, 'close');
    const [result, said, [exitCode, killer]] = await Promise.all([text(child.stdout), text(child.stderr), ended]);
    // Custom code may print before the result, which is the last object that begins a line.
    if (result.endsWith('\n}\n')) return { ...JSON.parse(result.slice(result.lastIndexOf('\n{\n') + 1)), exitCode };
    signal?.throwIfAborted();
    const message = stripVTControlCharacters(said)
      .replace(/^error:? |^\(add --help.*/gm, '')
      .trim();
    throw Object.assign(new Error(message || `${command[0]} ended with ${killer ?? exitCode}`), { exitCode });
  } finally {
    signal?.removeEventListener('abort', stop);
    process.off('exit', stop);
  }
}
