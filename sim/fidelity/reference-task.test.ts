import type { Worker } from 'node:worker_threads';
import { expect, it } from 'vitest';
import { withReferenceTask } from './reference-task.ts';

it('the reference task has a time even beside work that ends at once', async () => {
  const [result, referenceMs] = await withReferenceTask(async () => 'done');
  expect(result).toBe('done');
  expect(referenceMs).toBeGreaterThan(0);
});

it('the thread of the reference task ends when the work fails', async () => {
  const started = new Promise<Worker>((resolve) => process.once('worker', resolve));
  await expect(withReferenceTask(() => started.then(() => Promise.reject(new Error('failed'))))).rejects.toThrow(
    'failed',
  );
  expect((await started).threadId).toBe(-1);
});
