import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sum } from 'simple-statistics';
import { Bench } from 'tinybench';
import { HOME, MANUAL } from '../../installation.ts';

/** The words of each command's line that say which question it is, since another checkout may ask it otherwise. */
const QUESTION =
  /--failures|--sweep|--drain|--lose(?: each)?|--balancers|backends|hot-spot|rack-loss|capacity|traits|duel|durability|gate/g;
const WITHOUT_CACHE = /\b(traits|duel|what-if|durability)\b/;

/** The demo, and the first command in each row of the manual's table of questions. */
function questionsIn(checkout: string): ReadonlyMap<string, string> {
  // Older checkouts have the table in their README.
  const page = join(checkout, existsSync(join(checkout, MANUAL)) ? MANUAL : 'README.md');
  const [table = ''] = /^\| question \|.*?\n\n/ms.exec(readFileSync(page, 'utf8')) ?? [];
  const commands = [...table.matchAll(/\| `(npm [^`]+)`/g)].map(([, command = '']) => command);
  return new Map(['npm start', ...commands].map((command) => [command.match(QUESTION)?.join(' ') ?? command, command]));
}

/** Processor time of a command and all that it starts. Node has no way to ask for it, but a shell has. */
function processorMs(checkout: string, command: string): number {
  const { stdout, stderr, status } = spawnSync('sh', ['-c', `${command} >&2 && times`], {
    cwd: checkout,
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`${command} failed in ${checkout}:\n${stderr}`);
  return (
    1_000 *
    sum([...stdout.matchAll(/(\d+)m([\d.]+)s/g)].map(([, minutes, seconds]) => 60 * Number(minutes) + Number(seconds)))
  );
}

function secondsOf(checkout: string, command: string): number {
  const out = mkdtempSync(join(tmpdir(), 'evenkeel-questions-'));
  const flags = `${command.includes(' -- ') ? '' : '--'} --out '${out}' ${WITHOUT_CACHE.test(command) ? '' : '--no-cache'}`;
  try {
    const [task] = new Bench({ iterations: 1, time: 0, warmup: false, throws: true })
      .add(command, () => ({ overriddenDuration: processorMs(checkout, `${command} ${flags}`) }), { async: false })
      .runSync();
    return task && 'latency' in task.result ? task.result.latency.mean / 1_000 : Number.NaN;
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

/** By question: processor seconds in this checkout and, in turns with it, in another one that asks it too. */
export function* timeQuestions(against: string | undefined): Generator<readonly [string, number, number | undefined]> {
  // The first command in a checkout builds the program.
  for (const checkout of [HOME, against ?? HOME]) processorMs(checkout, 'npm run evenkeel -- --version');
  for (const [question, command] of questionsIn(HOME)) {
    process.stderr.write(`  ${command}\n`);
    const theirs = against && questionsIn(against).get(question);
    yield [question, secondsOf(HOME, command), theirs ? secondsOf(against, theirs) : undefined];
  }
}
