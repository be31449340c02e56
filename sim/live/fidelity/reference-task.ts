import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { mean, median } from 'simple-statistics';

/**
 * A run that took this many times the median was interrupted. The median itself would jump, since a core is either
 * shared or not.
 */
const INTERRUPTED = 2;
/**
 * The first use of each page of the heap is slow. The task's first runs, which are not timed, use all of a heap this
 * small.
 */
const YOUNG_HEAP_MB = 3;

/**
 * Native code, whose speed does not depend on what Node has compiled so far. Machine files hold the time for this
 * document, so it must not change. Any message asks for the runs.
 */
const TASK = `
  const { parentPort } = require('node:worker_threads');
  const document = Array.from({ length: 50 }, (_, i) => ({ id: 'block-' + i, size: i * 1000, nodes: ['a', 'b', 'c'] }));
  const runs = [];
  const run = () => {
    const startMs = performance.now();
    JSON.parse(JSON.stringify(document));
    const ms = performance.now() - startMs;
    runs.push({ atMs: Number(process.hrtime.bigint()) / 1e6, ms });
  };
  for (let i = 0; i < 400; i++) run();
  runs.splice(0, runs.length - 1);
  setInterval(run, 40);
  parentPort.on('message', () => parentPort.postMessage(runs));
`;

export interface ReferenceRun {
  /** On the clock of `machineMs`. */
  readonly atMs: number;
  readonly ms: number;
}

/**
 * Repeats a fixed task that shares nothing with the store while `work` runs, and gives its runs, at least one. The task
 * has a thread, and so a heap, of its own: in the heap of a command that has calibrated, or holds a long trial, it
 * takes up to a fifth longer.
 */
export async function withReferenceTask<T>(work: () => Promise<T>): Promise<[result: T, runs: ReferenceRun[]]> {
  const resourceLimits = { maxYoungGenerationSizeMb: YOUNG_HEAP_MB };
  await using worker = new Worker(TASK, { eval: true, execArgv: [], resourceLimits });
  const result = await work();
  worker.postMessage('runs');
  const [runs] = (await once(worker, 'message')) as [ReferenceRun[]];
  return [result, runs];
}

/** The mean time of the task between two moments; of all its runs, if none fell there. */
export function referenceMsIn(runs: readonly ReferenceRun[], fromMs: number, toMs: number): number {
  const within = runs.filter(({ atMs }) => atMs >= fromMs && atMs < toMs);
  const times = (within.length > 0 ? within : runs).map(({ ms }) => ms);
  const mostMs = INTERRUPTED * median(times);
  return Number(mean(times.filter((ms) => ms <= mostMs)).toPrecision(3));
}
