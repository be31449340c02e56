import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, mkdir, readdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { confirmRegressions, judgeWallClock, type Timing } from '../../../../reports/gate/judge/wall-clock.ts';
import type { Worktree } from '../revision/worktree.ts';
import type { Ask, ReadyMessage, Sample } from './messages.ts';

const HARNESS = 'sim/cli/gate';
/** The number of timing rounds. Each round takes four samples of every task: base, head, head, base. */
const ROUNDS = 12;

/**
 * Times the hot paths of two revisions with head's benchmarks. The two processes take turns, so that whatever slows the
 * machine down slows both. A task that is slower is timed again.
 */
export async function benchmarkAgainst(root: string, { root: there, interrupt }: Worktree) {
  const benchmarks = (await readdir(join(root, 'sim'), { recursive: true }))
    .filter((file) => file.endsWith('.bench.ts'))
    .map((file) => join('sim', file));
  for (const file of [...benchmarks, join(HARNESS, 'stopwatch.ts'), join(HARNESS, 'tasks.ts')]) {
    await mkdir(dirname(join(there, file)), { recursive: true });
    await copyFile(join(root, file), join(there, file));
  }
  // Start the two processes one after the other, or one side's compilation would disturb the other's warm-up.
  const base = await startSide(there, interrupt);
  const head = await startSide(root, interrupt, base.ready);
  const names = [...head.ready.tasks, ...base.ready.tasks].map(({ name }) => name);
  const lone = names.filter((name) => names.indexOf(name) === names.lastIndexOf(name));
  const notes = [
    ...base.ready.failures.map(({ group, why }) => `wall clock: the base can't run ${group}: ${why}`),
    ...head.ready.failures.map(({ group, why }) => `wall clock: this revision can't run ${group}: ${why}`),
    ...(lone.length === 0 ? [] : [`wall clock: only one side has ${lone.join(', ')}`]),
  ];
  const race = async (isWanted: (task: string) => boolean) => {
    const timings = [];
    for (const { name, unit } of head.ready.tasks)
      if (isWanted(name)) timings.push(await timeInTurns(base, head, (side) => timeTask(side, name), name, unit));
    return judgeWallClock(timings);
  };
  try {
    const first = await race((name) => !lone.includes(name));
    const second = await race((name) =>
      first.some(({ task, judgement }) => task === name && judgement === 'regressed'),
    );
    return { tasks: confirmRegressions(first, second), notes };
  } finally {
    base.child.kill();
    head.child.kill();
  }
}

type Side = Awaited<ReturnType<typeof startSide>>;

/**
 * Starts the benchmark process of one revision.
 *
 * @param rival - The tasks that the other revision can run, if its process has started.
 */
async function startSide(root: string, signal: AbortSignal, rival?: ReadyMessage) {
  const args = rival === undefined ? [] : [JSON.stringify(rival)];
  const child = fork(join(root, HARNESS, 'stopwatch.ts'), args, { cwd: root, signal, execArgv: ['--import', 'tsx'] });
  // Ignore the abort error: an interrupt is noticed when the process ends.
  child.on('error', () => {});
  return { child, ready: await nextMessage<ReadyMessage>(child) };
}

async function timeTask({ child }: Side, task: string): Promise<number> {
  child.send({ task } satisfies Ask);
  return (await nextMessage<Sample>(child)).ms;
}

export async function timeInTurns<Rival>(
  base: Rival,
  head: Rival,
  time: (side: Rival) => Promise<number>,
  task: string,
  unit: string,
): Promise<Timing> {
  const timing = { task, unit, base: [] as number[], head: [] as number[] };
  for (let round = 0; round < ROUNDS; round++) {
    const first = await time(base);
    timing.head.push(((await time(head)) + (await time(head))) / 2);
    timing.base.push((first + (await time(base))) / 2);
  }
  return timing;
}

/** The next message of a child. @throws Error if it ends instead */
async function nextMessage<Message>(child: ChildProcess): Promise<Message> {
  const ended = new AbortController();
  const exit = once(child, 'exit', { signal: ended.signal }).then(([code]) => {
    throw new Error(`wall clock: a stopwatch ended with ${code}`);
  });
  try {
    const [message] = await Promise.race([once(child, 'message', { signal: ended.signal }), exit]);
    return message as Message;
  } finally {
    ended.abort();
    exit.catch(() => {});
  }
}
