import { Bench } from 'tinybench';
import type { Ask, ReadyMessage, Sample } from '../../studies/gate/wall-clock/messages.ts';
import { type BenchmarkTask, GROUPS } from './tasks.ts';

/**
 * One side of a wall-clock comparison: a process that reports its tasks and times them on request. This file and the
 * benchmarks are copied into the other revision, so they may import no code that the last release lacks.
 */

/**
 * The length of a sample: long enough for the timer's resolution, and short enough that a slow period of the machine
 * affects both revisions.
 */
const SAMPLE_MS = 3;
const WARM_UP_MS = 50;

/**
 * @param rival - The other side's tasks. Only these run here: extra tasks change how the JIT compiles shared code,
 * which can make it a third slower and look like a regression.
 */
async function start(rival?: ReadyMessage): Promise<void> {
  const tasks = new Map<string, BenchmarkTask>();
  const failures: ReadyMessage['failures'][number][] = [];
  for (const { name, load } of GROUPS) {
    if (rival?.failures.some(({ group }) => group === name)) continue;
    try {
      for (const task of await load()) {
        if (rival === undefined || rival.tasks.some((known) => known.name === task.name)) time(task, WARM_UP_MS);
        tasks.set(task.name, task);
      }
    } catch (error) {
      failures.push({ group: name, why: error instanceof Error ? error.message : String(error) });
    }
  }
  process.on('message', ({ task }: Ask) => {
    const known = tasks.get(task);
    if (known === undefined) throw new Error(`stopwatch: no task '${task}'`);
    send({ ms: time(known, SAMPLE_MS) } satisfies Sample);
  });
  send({ tasks: [...tasks.values()].map(({ name, unit }) => ({ name, unit })), failures } satisfies ReadyMessage);
}

function time({ name, run }: BenchmarkTask, timeMs: number): number {
  const bench = new Bench({ time: timeMs, iterations: 1, warmup: false, throws: true });
  bench.add(name, () => {
    run();
  });
  bench.runSync();
  const result = bench.getTask(name)?.result;
  if (result?.state !== 'completed') throw new Error(`stopwatch: ${name} did not complete`);
  return result.latency.p50;
}

function send(message: ReadyMessage | Sample): void {
  if (process.send === undefined) throw new Error('stopwatch: needs a parent process that listens');
  process.send(message);
}

const [, , rival] = process.argv;
await start(rival === undefined ? undefined : (JSON.parse(rival) as ReadyMessage));
