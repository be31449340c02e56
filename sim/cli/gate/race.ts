import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, mkdir, readdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Timing } from '../../../reports/gate/judge-wall-clock.ts';
import type { Ask, Ready, Sample } from './stopwatch.ts';

const HARNESS = 'sim/cli/gate';
/** Each takes four samples of every task: base, head, head, base. */
const ROUNDS = 12;

/**
 * Races two revisions over the hot paths: two processes that take turns, never at once, so that whatever slows the machine
 * down slows both.
 *
 * @param root head's folder
 * @param there base's folder; its benchmarks are replaced by head's
 * @param interrupt ends both
 */
export async function prepareRace(root: string, there: string, interrupt: AbortSignal): Promise<Race> {
  const benchmarks = (await readdir(join(root, 'sim'), { recursive: true }))
    .filter((file) => file.endsWith('.bench.ts'))
    .map((file) => join('sim', file));
  for (const file of [...benchmarks, join(HARNESS, 'stopwatch.ts'), join(HARNESS, 'tasks.ts')]) {
    await mkdir(dirname(join(there, file)), { recursive: true });
    await copyFile(join(root, file), join(there, file));
  }
  // Start them in turn: one side's compilation would disturb the other's warm-up.
  const base = await Side.start(there, interrupt);
  return new Race(base, await Side.start(root, interrupt, base.ready));
}

/** Both sides, warm and waiting. */
export class Race {
  readonly #base: Side;
  readonly #head: Side;

  constructor(base: Side, head: Side) {
    this.#base = base;
    this.#head = head;
  }

  /** Times the named tasks, or all that both sides have. */
  async run(only?: readonly string[]): Promise<readonly Timing[]> {
    const timings: Timing[] = [];
    for (const [task, unit] of this.#head.tasks) {
      if (this.#base.tasks.has(task) && (only?.includes(task) ?? true)) timings.push(await this.#time(task, unit));
    }
    return timings;
  }

  /** What could not be raced, and why. */
  get notes(): readonly string[] {
    const [base, head] = [[...this.#base.tasks.keys()], [...this.#head.tasks.keys()]];
    const lone = [...head.filter((task) => !base.includes(task)), ...base.filter((task) => !head.includes(task))];
    return [
      ...this.#base.ready.failures.map(({ group, why }) => `wall clock: the base can't run ${group}: ${why}`),
      ...this.#head.ready.failures.map(({ group, why }) => `wall clock: this revision can't run ${group}: ${why}`),
      ...(lone.length === 0 ? [] : [`wall clock: only one side has ${lone.join(', ')}`]),
    ];
  }

  end(): void {
    this.#base.end();
    this.#head.end();
  }

  async #time(task: string, unit: string): Promise<Timing> {
    const [base, head]: [number[], number[]] = [[], []];
    for (let round = 0; round < ROUNDS; round++) {
      const first = await this.#base.time(task);
      const second = (await this.#head.time(task)) + (await this.#head.time(task));
      base.push((first + (await this.#base.time(task))) / 2);
      head.push(second / 2);
    }
    return { task, unit, base, head };
  }
}

class Side {
  readonly ready: Ready;
  readonly tasks: ReadonlyMap<string, string>;
  readonly #process: ChildProcess;

  private constructor(process: ChildProcess, ready: Ready) {
    this.#process = process;
    this.ready = ready;
    this.tasks = new Map(ready.tasks.map(({ name, unit }) => [name, unit]));
  }

  /** @param rival - What the other side can run, if that has started. */
  static async start(root: string, signal: AbortSignal, rival?: Ready): Promise<Side> {
    const args = rival === undefined ? [] : [JSON.stringify(rival)];
    const child = fork(join(root, HARNESS, 'stopwatch.ts'), args, { cwd: root, signal, execArgv: ['--import', 'tsx'] });
    // An interrupt shows as the end of the process.
    child.on('error', () => {});
    return new Side(child, await nextMessage<Ready>(child));
  }

  async time(task: string): Promise<number> {
    this.#process.send({ task } satisfies Ask);
    return (await nextMessage<Sample>(this.#process)).ms;
  }

  end(): void {
    this.#process.kill();
  }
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
