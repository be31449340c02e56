import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { mean, median } from 'simple-statistics';

/** A run that took this many times the median was interrupted. The median itself would jump, since a core is either shared or not. */
const INTERRUPTED = 2;

/**
 * Native code, whose speed does not depend on what Node has compiled so far. Machine files hold the time for this document, so it
 * must not change. Any message asks for the times.
 */
const TASK = `
  const { parentPort } = require('node:worker_threads');
  const document = Array.from({ length: 50 }, (_, i) => ({ id: 'block-' + i, size: i * 1000, nodes: ['a', 'b', 'c'] }));
  const times = [];
  const run = () => {
    const startMs = performance.now();
    JSON.parse(JSON.stringify(document));
    times.push(performance.now() - startMs);
  };
  run();
  setInterval(run, 40);
  parentPort.on('message', () => parentPort.postMessage(times));
`;

/**
 * Repeats a fixed task that shares nothing with the store while `work` runs, and gives its mean time in ms. The task has a thread,
 * and so a heap, of its own: in the heap of a command that has calibrated, or holds a long trial, it takes up to a fifth longer.
 */
export async function withReferenceTask<T>(work: () => Promise<T>): Promise<[result: T, referenceMs: number]> {
  const worker = new Worker(TASK, { eval: true, execArgv: [] });
  try {
    const result = await work();
    worker.postMessage('times');
    const [times] = (await once(worker, 'message')) as [number[]];
    const mostMs = INTERRUPTED * median(times);
    const kept = times.filter((ms) => ms <= mostMs);
    return [result, Number(mean(kept).toPrecision(3))];
  } finally {
    await worker.terminate();
  }
}
