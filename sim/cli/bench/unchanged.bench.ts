import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { HOME } from '../../installation.ts';
import { writeLog } from '../../traffic/trace/read-trace.bench.ts';
import { timeInTurns } from './questions.bench.ts';

const LOG_LINES = 2_000_000;

/** Times commands with an empty cache, and again when none of their inputs has changed. */
export async function runUnchangedBench(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'evenkeel-unchanged-'));
  const secondsOf = async (words: string) => (await timeInTurns([[HOME, `npm run evenkeel -- ${words}`]]))[0] ?? NaN;
  try {
    const log = join(folder, 'access.log');
    await writeLog(log, LOG_LINES);
    const suite = `--suite sim/cli/bench/testdata/suite --baselines '${join(folder, 'baselines')}'`;
    await secondsOf(`gate accept --reason first ${suite}`);
    const commands = { 'a log of two million lines': `run web-day --trace '${log}'`, 'the gate': `gate ${suite}` };
    const lines: string[] = [];
    for (const [name, words] of Object.entries(commands)) {
      const cached = `${words} --cache '${join(folder, 'cache')}'`;
      const first = await secondsOf(cached);
      lines.push(`${name}: ${first.toFixed(1)} s, then ${(await secondsOf(cached)).toFixed(1)} s of processor time`);
    }
    return lines.join('\n');
  } finally {
    await rm(folder, { recursive: true });
  }
}
