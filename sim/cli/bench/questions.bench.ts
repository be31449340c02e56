import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { sum } from 'simple-statistics';
import { HOME, MANUAL } from '../../installation.ts';
import { NOT_PASSED } from '../failure.ts';

/** The words of each command's line that say which question it is, since another checkout may ask it otherwise. */
const QUESTION =
  /--failures|--sweep|--drain|--lose(?: each)?|--balancers|backends|hot-spot|rack-loss|capacity|traits|duel|durability|gate/g;
/** Commands that use no cache, or name their own. */
const WITHOUT_CACHE = /\b(traits|duel|what-if|durability)\b|--cache /;

/** Short enough that both checkouts meet the same changes of the machine's speed. */
const TURN_MS = 200;

/** The demo, and the first command in each row of the manual's table of questions. */
function questionsIn(checkout: string): ReadonlyMap<string, string> {
  // Older checkouts have the table in their README.
  const page = join(checkout, existsSync(join(checkout, MANUAL)) ? MANUAL : 'README.md');
  const [table = ''] = /^\| question \|.*?\n\n/ms.exec(readFileSync(page, 'utf8')) ?? [];
  const commands = [...table.matchAll(/\| `(np[mx] [^`]+)`/g)].map(([, command = '']) => command);
  return new Map(['npm start', ...commands].map((command) => [command.match(QUESTION)?.join(' ') ?? command, command]));
}

/** Starts a command in a process group of its own. Node cannot ask for a group's processor time, but a shell can. */
function start(checkout: string, command: string, out: string) {
  const script = `${withFlags(command, out)} >&2; code=$?; times; exit $code`;
  const child = spawn('sh', ['-c', script], { cwd: checkout, detached: true });
  const isRunning = () => child.exitCode === null && child.signalCode === null;
  const signal = (name: NodeJS.Signals) => child.pid !== undefined && isRunning() && process.kill(-child.pid, name);
  const ended = Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  async function processorSeconds(): Promise<number> {
    const [times, output] = await ended;
    // A missed objective is an answer too. Node also exits with 1 if it cannot start, but then there is no page.
    const hasAnswered = child.exitCode === 0 || (child.exitCode === NOT_PASSED && hasPage(out));
    if (!hasAnswered) throw new Error(`${command} failed in ${checkout}:\n${output}`);
    return sum([...times.matchAll(/(\d+)m([\d.]+)s/g)].map(([, min, s]) => 60 * Number(min) + Number(s)));
  }
  return { isRunning, signal, processorSeconds };
}

function hasPage(out: string): boolean {
  return existsSync(out) && readdirSync(out, { recursive: true }).some((file) => String(file).endsWith('.html'));
}

/** The processor seconds of each command. Only one of them runs at any moment. */
export async function timeInTurns(
  commands: readonly (readonly [checkout: string, command: string])[],
): Promise<number[]> {
  const out = mkdtempSync(join(tmpdir(), 'evenkeel-questions-'));
  const runs = commands.map(([checkout, command], i) => start(checkout, command, join(out, String(i))));
  // Ctrl-C does not reach the other process groups.
  const killAll = () => {
    for (const run of runs) run.signal('SIGKILL');
  };
  process.once('SIGINT', killAll);
  try {
    for (let turn = 0; runs.some((run) => run.isRunning()); turn++) {
      const running = runs.filter((run) => run.isRunning());
      for (const [i, run] of running.entries()) run.signal(i === turn % running.length ? 'SIGCONT' : 'SIGSTOP');
      await setTimeout(TURN_MS);
    }
    return await Promise.all(runs.map((run) => run.processorSeconds()));
  } finally {
    process.off('SIGINT', killAll);
    rmSync(out, { recursive: true, force: true });
  }
}

function withFlags(command: string, out: string): string {
  const separator = command.startsWith('npx') || command.includes(' -- ') ? '' : '--';
  return `${command} ${separator} --out '${out}' ${WITHOUT_CACHE.test(command) ? '' : '--no-cache'}`;
}

type Timing = readonly [question: string, ours: number, theirs: number | undefined];

function runsOf(names: readonly string[], options = ''): ReadonlyMap<string, string> {
  const fileOf = (name: string) => join(import.meta.dirname, 'testdata', `${name}.yaml`);
  return new Map(names.map((name) => [name, `npm run scenario -- '${fileOf(name)}' ${options}`]));
}

/** Long runs on flash with writes, on many hard disks, and with large objects. */
export const realSizeQuestions = () => runsOf(['writes', 'hdd', 'large']);

export const largeClusterQuestions = () => runsOf(['thousand-disks', '500-nodes'], '--no-causes');

/** One balancer in two languages. */
export function programQuestions(): ReadonlyMap<string, string> {
  const commandFor = (ending: string) =>
    `npm run compare -- web-day --seeds 1 --no-causes --balancers scenarios/examples/twins/fewest-open.${ending}`;
  return new Map([
    ['TypeScript', commandFor('ts')],
    ['Python', commandFor('py')],
  ]);
}

/** By question: processor seconds in this checkout and, in turns with it, in another one that asks it too. */
export async function timeQuestions(against: string | undefined, questionsOf = questionsIn): Promise<Timing[]> {
  // The first report in a checkout builds the program and the pages' scripts.
  for (const checkout of against ? [HOME, against] : [HOME])
    await timeInTurns([[checkout, 'npm run scenario -- web-day --variant random']]);
  const timings: Timing[] = [];
  for (const [question, command] of questionsOf(HOME)) {
    const other = against && questionsOf(against).get(question);
    const commands: [string, string][] = [[HOME, command]];
    if (against && other) commands.push([against, other]);
    const [ours = Number.NaN, theirs] = await timeInTurns(commands);
    process.stderr.write(`  ${command}: ${ours.toFixed(1)} s${theirs ? ` against ${theirs.toFixed(1)} s` : ''}\n`);
    timings.push([question, ours, theirs]);
  }
  return timings;
}
