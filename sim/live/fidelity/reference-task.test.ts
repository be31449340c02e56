import type { Worker } from 'node:worker_threads';
import { expect, it } from 'vitest';
import { referenceMsIn, withReferenceTask } from './reference-task.ts';

it('the reference task has a time even beside work that ends at once', async () => {
  const [result, runs] = await withReferenceTask(async () => 'done');
  expect(result).toBe('done');
  expect(referenceMsIn(runs, 0, 0)).toBeGreaterThan(0);
});

it('the time of the task is the mean of the runs within a span, without those that were interrupted', () => {
  const runs = [9, 1, 1, 1.6, 30, 9].map((ms, atMs) => ({ atMs, ms }));
  expect(referenceMsIn(runs, 1, 5)).toBe(1.2);
});

it('the thread of the reference task ends when the work fails', async () => {
  const started = new Promise<Worker>((resolve) => process.once('worker', resolve));
  await expect(withReferenceTask(() => started.then(() => Promise.reject(new Error('failed'))))).rejects.toThrow(
    'failed',
  );
  expect((await started).threadId).toBe(-1);
});
