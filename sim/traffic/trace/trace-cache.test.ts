import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderForTest } from '../../testdata/folders.ts';
import { readTraceOnce } from './trace-cache.ts';

it('reads a trace once, until its file or the options change', async () => {
  const root = folderForTest();
  writeFileSync(join(root, 't.txt'), '0 REST.GET.OBJECT a 5\n');
  const first = await readTraceOnce('t.txt', { root });
  expect(await readTraceOnce('t.txt', { root })).toBe(first);
  expect(await readTraceOnce('t.txt', { root, unknownSizeBytes: 1 })).not.toBe(first);
  writeFileSync(join(root, 't.txt'), '0 REST.GET.OBJECT a 5\n1 REST.GET.OBJECT b 5\n');
  expect((await readTraceOnce('t.txt', { root })).count).toBe(2);
});

it('sends a trace that was read to threads that start later', async () => {
  const root = folderForTest();
  const file = join(root, 't.txt');
  writeFileSync(file, '0 REST.GET.OBJECT a 5\n');
  const first = await readTraceOnce('t.txt', { root });
  // A thread has modules of its own.
  // `vi.resetModules` would make the test files after this one load all their modules again.
  const copy = './trace-cache.ts?thread';
  const thread: typeof import('./trace-cache.ts') = await import(copy);
  expect(thread.readTraceOnce).not.toBe(readTraceOnce);
  const received = await thread.readTraceOnce('t.txt', { root });
  expect([...received.keys]).toEqual(['a']);
  expect(received.timeMs).toBe(first.timeMs);
  expect({ ...received, keys: [] }).toEqual({ ...first, keys: [] });
  const columns = Object.values(received).filter(ArrayBuffer.isView);
  expect(columns.length).toBeGreaterThan(5);
  expect(columns.every(({ buffer }) => buffer instanceof SharedArrayBuffer)).toBe(true);
  expect((await thread.readTraceOnce('t.txt', { root, untilMs: 9 })).timeMs).not.toBe(first.timeMs);
});
